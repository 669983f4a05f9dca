package zabra.client.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Chooses the next server. A round tries every address of every name once. */
final class ServerList {
    private final RandomGenerator random;
    private final ArrayDeque<Address> names;
    private final ArrayDeque<Address> addresses = new ArrayDeque<>();
    private @Nullable Address lost;
    private int namesLeft;
    private int count;

    ServerList(List<Address> servers, RandomGenerator random) {
        this.random = random;
        names = new ArrayDeque<>(shuffled(servers));
        count = names.size();
    }

    private List<Address> shuffled(List<Address> servers) {
        List<Address> result = new ArrayList<>();
        for (Address server : servers) {
            result.add(random.nextInt(result.size() + 1), server);
        }
        return result;
    }

    /** The number of servers that are known to exist. */
    int count() {
        return count;
    }

    void startRound() {
        addresses.clear();
        namesLeft = names.size();
    }

    /** Null if the next name must be looked up first. */
    @Nullable Address nextAddress() {
        return addresses.poll();
    }

    /** Null at the end of the round. */
    @Nullable Address nextName() {
        if (namesLeft == 0) {
            return null;
        }
        namesLeft--;
        names.add(names.remove());
        return names.getLast();
    }

    void onResolved(List<Address> found) {
        List<Address> order = shuffled(found);
        order.sort(
                Comparator.comparing(Address::fallback).thenComparing(each -> each.equals(lost)));
        addresses.addAll(order);
        count = Math.max(count, (int) found.stream().filter(each -> !each.fallback()).count());
    }

    /** Puts the address behind the others of its name. */
    void avoid(Address address) {
        lost = address;
    }

    /** Starts the next round with this name. */
    void prefer(Address name) {
        names.remove(name);
        names.addFirst(name);
    }
}
