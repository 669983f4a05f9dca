package zabra.network.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.timer.PeriodicTask;

/**
 * The certificates of all ports. New files are loaded automatically, for new connections. If they
 * are invalid or fail their {@link Trial}, the old ones stay, and the log says why. Thread-safe.
 */
public final class Certificates implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    /** Files are a few kilobytes, and mostly in memory. */
    private static final long LOOK_SECONDS = 5;

    /** Somebody who renews certificates by hand needs some time. */
    public static final int WARNING_DAYS = 21;

    private static final Duration BETWEEN_WARNINGS = Duration.ofDays(1);

    /**
     * Leaves time for a look and a trial. An expired certificate would shut out the clients, too.
     */
    private static final Duration NO_TRIAL_BEFORE_END = Duration.ofSeconds(30);

    private final InstantSource clock;
    private final PeriodicTask timer = new PeriodicTask("zabra-certificates");
    private final Map<TlsOptions, Followed> all = new LinkedHashMap<>();

    // Guarded by this.
    private Set<String> complaints = Set.of();
    private Instant nextWarning = Instant.MIN;

    private Runnable afterChange = () -> {};

    /** Null unless new files must pass a trial. */
    private volatile Guard guard;

    /** Null unless the last trial has failed. */
    private volatile Failed failed;

    /** Tries new files before a port uses them. It may wait for the network. */
    public interface Trial {
        /** Why the port must keep its present files; empty if it may take the new ones. */
        Optional<String> obstacle(TlsContext present, TlsContext next);
    }

    private record Guard(Followed port, Trial trial) {}

    private record Failed(TlsFiles files, String obstacle) {}

    private record Offer(TlsFiles files, TlsContext context) {}

    /** One port's files. */
    private static final class Followed {
        private final TlsOptions options;
        private volatile TlsFiles seen;
        private volatile TlsContext context;

        /** The valid new files that are not in use yet; else null. */
        private volatile Offer offer;

        Followed(TlsOptions options) throws TlsException {
            this.options = options;
            this.seen = TlsFiles.read(options);
            this.context = TlsContext.of(options, seen);
        }

        void look() throws TlsException {
            TlsFiles now = TlsFiles.read(options);
            if (now.isSameAs(seen)) {
                offer = null;
            } else if (offer == null || !now.isSameAs(offer.files)) {
                offer = new Offer(now, TlsContext.of(options, now));
            }
        }

        void takeOffer() {
            context = offer.context;
            seen = offer.files;
            offer = null;
        }

        boolean sharesCertificateWith(Followed other) {
            return options.keys().file().equals(other.options.keys().file());
        }

        /** The one that expires first. */
        X509Certificate first() {
            return context.certificates().stream().min(BY_END).orElseThrow();
        }
    }

    private static final Comparator<X509Certificate> BY_END =
            Comparator.comparing(X509Certificate::getNotAfter);

    Certificates(Collection<TlsOptions> ports, InstantSource clock) throws TlsException {
        this.clock = clock;
        for (TlsOptions options : ports) {
            all.put(options, new Followed(options));
        }
        warnOfBlocks();
        warnOfExpiry();
    }

    /**
     * Reads them, and looks for new ones until it is closed.
     *
     * @param ports each with its options
     * @throws TlsException where they cannot be used
     */
    public static Certificates follow(Collection<TlsOptions> ports) throws TlsException {
        Certificates certificates = new Certificates(ports, InstantSource.system());
        if (!certificates.all.isEmpty()) {
            certificates.timer.start(Duration.ofSeconds(LOOK_SECONDS), certificates::look);
        }
        return certificates;
    }

    /** Whether no port does TLS. */
    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** The present ones of a port, which is among those that are followed. */
    public Supplier<TlsContext> of(TlsOptions port) {
        Followed followed = all.get(port);
        return () -> followed.context;
    }

    /** New files of this port must pass the trial. Ports with the same certificate wait with it. */
    public void tryFirst(TlsOptions port, Trial trial) {
        guard = new Guard(all.get(port), trial);
    }

    /** The new files of a port, while they wait for their trial or have failed it. */
    public Optional<TlsContext> waiting(TlsOptions port) {
        return Optional.ofNullable(all.get(port).offer).map(Offer::context);
    }

    /** Whether some port has valid new files that it does not use yet. */
    public boolean hasWaitingFiles() {
        return all.values().stream().anyMatch(port -> port.offer != null);
    }

    /** Sets what runs after a port has taken new files, or a trial has another result. */
    public synchronized void whenChanged(Runnable action) {
        afterChange = action;
    }

    /**
     * Fails as {@link #follow} would now, and for files that have failed their trial, because a
     * start would use them. Files that are in use are not decoded again.
     */
    public void check(Collection<TlsOptions> ports) throws TlsException {
        for (TlsOptions options : ports) {
            TlsFiles now = TlsFiles.read(options);
            if (!all.containsKey(options) || !now.isSameAs(all.get(options).seen)) {
                TlsContext.of(options, now);
            }
        }
        Failed last = failed;
        if (last != null && TlsFiles.read(guard.port.options).isSameAs(last.files)) {
            throw new TlsException(last.obstacle);
        }
    }

    /**
     * Gives new files their {@link Trial} now. Otherwise {@link #check} would pass them until the
     * timer looks at them. It may wait for the other servers.
     */
    public void tryNewFiles() {
        Guard own = guard;
        if (own != null && hasUntriedFiles(own.port)) {
            look();
        }
    }

    private boolean hasUntriedFiles(Followed port) {
        try {
            TlsFiles now = TlsFiles.read(port.options);
            Failed last = failed;
            return !now.isSameAs(port.seen) && (last == null || !now.isSameAs(last.files));
        } catch (TlsException e) {
            // The check reports unreadable files, if the next start still needs them.
            return false;
        }
    }

    /** Takes up new files, where there are any. */
    synchronized void look() {
        // Ports often share their files: each fact is told once.
        Set<String> renewed = new LinkedHashSet<>();
        Set<String> wrong = new LinkedHashSet<>();
        Guard own = guard;
        Failed before = failed;
        // The guarded port reads last, so that it sees each change that another port has seen.
        for (Followed port :
                all.values().stream()
                        .sorted(Comparator.comparing(each -> own != null && own.port.equals(each)))
                        .toList()) {
            try {
                port.look();
            } catch (TlsException e) {
                port.offer = null;
                wrong.add(keepsOldFiles(port, e.getMessage()));
            }
        }
        failed =
                own == null || own.port.offer == null || isAboutToEnd(own.port)
                        ? null
                        : own.trial
                                .obstacle(own.port.context, own.port.offer.context)
                                .map(obstacle -> new Failed(own.port.offer.files, obstacle))
                                .orElse(null);
        for (Followed port : all.values()) {
            if (failed != null && port.sharesCertificateWith(own.port)) {
                wrong.add(keepsOldFiles(port, failed.obstacle));
            } else if (port.offer != null) {
                port.takeOffer();
                renewed.add(describe(port.first()));
                nextWarning = Instant.MIN;
            }
        }
        if (!renewed.isEmpty() || (before == null) != (failed == null)) {
            afterChange.run();
        }
        if (!renewed.isEmpty()) {
            warnOfBlocks();
        }
        renewed.forEach(each -> LOG.info("New connections use the renewed certificate {}", each));
        wrong.stream().filter(each -> !complaints.contains(each)).forEach(LOG::error);
        complaints = wrong;
        warnOfExpiry();
    }

    private void warnOfBlocks() {
        all.values().stream()
                .flatMap(port -> port.seen.warnings().stream())
                .distinct()
                .forEach(LOG::warn);
    }

    /**
     * Names each block in the files of these ports that does not count, and is no plain comment.
     */
    public static Set<String> ignoredBlocks(Collection<TlsOptions> ports) throws TlsException {
        Set<String> all = new LinkedHashSet<>();
        for (TlsOptions options : ports) {
            all.addAll(TlsFiles.read(options).warnings());
        }
        return all;
    }

    private boolean isAboutToEnd(Followed port) {
        return port.first()
                .getNotAfter()
                .toInstant()
                .isBefore(clock.instant().plus(NO_TRIAL_BEFORE_END));
    }

    private static String keepsOldFiles(Followed port, String why) {
        return "Cannot use the new certificates, keeping the old ones ("
                + describe(port.first())
                + "): "
                + why;
    }

    /** The certificates that the ports present now, with those of their chains. */
    public List<X509Certificate> inUse() {
        return all.values().stream()
                .flatMap(port -> port.context.certificates().stream())
                .distinct()
                .toList();
    }

    /** The {@link TlsContext#signers} of all ports. */
    public List<X509Certificate> signers() {
        return all.values().stream()
                .flatMap(port -> port.context.signers().stream())
                .distinct()
                .toList();
    }

    /** Whole days until the first certificate or signer expires; negative when it has. */
    public long daysLeft() {
        return Stream.concat(inUse().stream(), signers().stream())
                .mapToLong(this::daysLeft)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private long daysLeft(X509Certificate certificate) {
        return Days.between(clock.instant(), certificate.getNotAfter());
    }

    private void warnOfExpiry() {
        if (daysLeft() >= WARNING_DAYS || clock.instant().isBefore(nextWarning)) {
            return;
        }
        nextWarning = clock.instant().plus(BETWEEN_WARNINGS);
        Map<String, Long> soon = new LinkedHashMap<>();
        for (Followed port : all.values()) {
            X509Certificate first = port.first();
            soon.put(describe(first) + ". Renew " + port.options.keys().file(), daysLeft(first));
        }
        signers().forEach(each -> soon.put("that " + describeSigner(each), daysLeft(each)));
        soon.values().removeIf(days -> days >= WARNING_DAYS);
        soon.forEach((which, days) -> {
            if (days < 0) {
                LOG.error(
                        "A certificate of this server has expired, so others reject it: {}", which);
            } else {
                LOG.warn("A certificate of this server expires in {} days: {}", days, which);
            }
        });
    }

    /** Whose it is and how long it is good, for people. */
    public static String describe(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName()
                + ", valid until "
                + Days.date(certificate.getNotAfter());
    }

    /** The same for one of the {@link #signers}. It follows the words "the certificate". */
    public static String describeSigner(X509Certificate authority) {
        return "of the trusted authority " + describe(authority);
    }

    @Override
    public void close() {
        timer.close();
    }
}
