package zabra.cli.launcher;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.threads.Work;

/**
 * Asks DNS at each look-up. While DNS is slow or fails, a caller gets the last answer, and the
 * look-up goes on for the next caller. A name that no longer exists loses its addresses, because
 * another machine may get them. Thread-safe.
 */
final class LastAnswers implements InetAddressResolver {
    /** A healthy name service answers sooner. */
    static final Duration SLOW = Duration.ofMillis(250);

    private static final Logger LOG = LoggerFactory.getLogger(LastAnswers.class);
    private static final int NAMES_MAX = 1_000;

    /** A look-up that takes so long has waited for a name server that does not answer. */
    private static final long WARNING_MILLIS = 1_000;

    /**
     * How glibc, musl and macOS say that a name has no address. Java has only this text to tell
     * that from a failure of DNS.
     */
    private static final List<String> NO_SUCH_NAME =
            List.of("not known", "No address associated", "does not resolve", "no usable address");

    private final InetAddressResolver system;
    private final long slowNanos;
    private final SequencedMap<String, Question<List<InetAddress>>> addresses = recentlyUsed();
    private final SequencedMap<String, Question<String>> names = recentlyUsed();

    /**
     * @param slow how long a caller waits before it takes the last answer
     */
    LastAnswers(InetAddressResolver system, Duration slow) {
        this.system = system;
        this.slowNanos = slow.toNanos();
    }

    private static <V> SequencedMap<String, V> recentlyUsed() {
        return new LinkedHashMap<>(16, 0.75f, true);
    }

    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
            throws UnknownHostException {
        return question(addresses, host)
                .ask(() -> system.lookupByName(host, policy).toList())
                .stream();
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException {
        return question(names, InetAddress.getByAddress(address).getHostAddress())
                .ask(() -> system.lookupByAddress(address));
    }

    private synchronized <V> Question<V> question(
            SequencedMap<String, Question<V>> known, String subject) {
        Question<V> question = known.computeIfAbsent(subject, Question::new);
        if (known.size() > NAMES_MAX) {
            known.pollFirstEntry();
        }
        return question;
    }

    /** Whether the last look-up of a name has failed, and its earlier answer is kept. */
    synchronized boolean isKept(String host) {
        return addresses.containsKey(host) && addresses.get(host).kept;
    }

    private interface LookUp<V> {
        V run() throws UnknownHostException;
    }

    /**
     * @param value null if there is none
     * @param failure why the look-up has failed; null if it has not
     */
    private record Answer<V>(V value, String failure) {
        V get() throws UnknownHostException {
            if (value == null) {
                throw new UnknownHostException(failure);
            }
            return value;
        }
    }

    /** The look-ups of one name or address. At most one runs at a time. */
    private final class Question<V> {
        private final String subject;
        private Answer<V> last;
        private CompletableFuture<Answer<V>> running;
        private long startNanos;
        private boolean wasSlow;
        private boolean warned;
        private volatile boolean kept;

        Question(String subject) {
            this.subject = subject;
        }

        V ask(LookUp<V> lookUp) throws UnknownHostException {
            CompletableFuture<Answer<V>> answer;
            synchronized (this) {
                if (running == null) {
                    running = new CompletableFuture<>();
                    startNanos = System.nanoTime();
                    Work.DNS.execute(() -> run(lookUp));
                }
                answer = running.copy();
                if (last != null) {
                    long left = wasSlow ? 0 : startNanos + slowNanos - System.nanoTime();
                    answer = answer.completeOnTimeout(last, left, TimeUnit.NANOSECONDS);
                }
            }
            return answer.join().get();
        }

        private void run(LookUp<V> lookUp) {
            Answer<V> answer;
            try {
                answer = new Answer<>(lookUp.run(), null);
            } catch (UnknownHostException | RuntimeException e) {
                answer = new Answer<>(null, String.valueOf(e.getMessage()));
            }
            finish(answer);
        }

        private synchronized void finish(Answer<V> answer) {
            long nanos = System.nanoTime() - startNanos;
            boolean keep =
                    answer.value() == null
                            && last != null
                            && last.value() != null
                            && NO_SUCH_NAME.stream().noneMatch(answer.failure()::contains);
            kept = keep;
            last = keep ? last : answer;
            wasSlow = nanos > slowNanos;
            running.complete(last);
            running = null;
            report(keep, TimeUnit.NANOSECONDS.toMillis(nanos));
        }

        private void report(boolean failed, long millis) {
            boolean bad = failed || millis >= WARNING_MILLIS;
            if (bad && !warned) {
                LOG.warn(
                        "DNS {} {} ms for {}. This server uses the last answer until DNS has a new"
                                + " one. Check the name servers in /etc/resolv.conf",
                        failed ? "has failed after" : "has needed",
                        millis,
                        subject);
            } else if (!bad && warned) {
                LOG.info("DNS answers quickly again for {}", subject);
            }
            warned = bad;
        }
    }
}
