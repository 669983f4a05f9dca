package zabra.network.quorum;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Names that tests make up, and literal addresses; nobody else is asked. */
final class FakeHostNames implements HostNames {
    private final Map<String, InetAddress> known = new ConcurrentHashMap<>();
    private final Map<String, AtomicInteger> questionsLeft = new ConcurrentHashMap<>();

    /** The look-up of the name "slow" begins, and ends. */
    final CompletableFuture<Void> slowAsked = new CompletableFuture<>();

    final CompletableFuture<Void> slowAnswers = new CompletableFuture<>();

    /** From now on that is the address of {@code host}. */
    void put(String host, String literal) {
        try {
            known.put(
                    host,
                    InetAddress.getByAddress(host, InetAddress.ofLiteral(literal).getAddress()));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(literal, e);
        }
    }

    /**
     * From its {@code question}th question on, the first being 1, {@code host} has that address.
     */
    void putLater(String host, int question, String literal) {
        questionsLeft.put(host, new AtomicInteger(question));
        put(host, literal);
    }

    @Override
    public InetAddress[] addresses(String host) throws UnknownHostException {
        if (host.equals("slow")) {
            slowAsked.complete(null);
            slowAnswers.join();
        }
        InetAddress address = known.get(host);
        AtomicInteger left = questionsLeft.get(host);
        if (address != null && (left == null || left.decrementAndGet() <= 0)) {
            return new InetAddress[] {address};
        }
        try {
            return new InetAddress[] {InetAddress.ofLiteral(host)};
        } catch (IllegalArgumentException e) {
            throw new UnknownHostException(host);
        }
    }
}
