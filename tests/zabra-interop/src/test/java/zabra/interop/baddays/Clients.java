package zabra.interop.baddays;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import zabra.interop.ensemble.Member;

/** A reader and a writer on each of some servers. One thread uses it. */
final class Clients implements AutoCloseable {
    private final List<Member> members = new ArrayList<>();
    private final List<MeasuredClient> readers = new ArrayList<>();
    private final List<MeasuredClient> writers = new ArrayList<>();

    /** Returns when each client holds its latch. The writers know all of these servers. */
    void connect(Site site, List<Member> some, Set<State> states) throws Exception {
        Deque<InetSocketAddress> servers = new ArrayDeque<>();
        for (Member member : some) {
            servers.add(site.address(member));
        }
        for (Member member : some) {
            members.add(member);
            readers.add(new MeasuredClient(states, List.of(servers.getFirst()), false));
            writers.add(new MeasuredClient(states, List.copyOf(servers), true));
            servers.add(servers.removeFirst());
        }
        for (MeasuredClient client : all().toList()) {
            client.prepare();
        }
    }

    void begin() {
        all().forEach(MeasuredClient::begin);
    }

    void requireUndisturbed() {
        if (!all().allMatch(MeasuredClient::isUndisturbed)) {
            throw new IllegalStateException("a client was disconnected before the harm");
        }
    }

    /** See {@link MeasuredClient#hasAnswerSince}. */
    boolean haveAnswersSince(long nanos) {
        return all().allMatch(client -> client.hasAnswerSince(nanos));
    }

    /** What the two clients that began on this server have seen so far. */
    Outcome.Server seen(Member member, String role, boolean harmed) {
        int index = members.indexOf(member);
        return new Outcome.Server(
                member.id(), role, harmed, readers.get(index).seen(), writers.get(index).seen());
    }

    List<MeasuredClient> readers() {
        return List.copyOf(readers);
    }

    List<MeasuredClient> writers() {
        return List.copyOf(writers);
    }

    private Stream<MeasuredClient> all() {
        return Stream.concat(readers.stream(), writers.stream());
    }

    @Override
    public void close() {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            all().forEach(client -> threads.execute(client::close));
        }
    }
}
