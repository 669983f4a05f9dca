package zabra.client.session;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Tries one server after the other until one takes the session. It pauses between rounds. */
final class Dialer {
    private static final long PAUSE_MILLIS_MIN = 50;
    private static final long PAUSE_MILLIS_MAX = 1_000;

    private final Driver driver;
    private final ServerList servers;
    private final Timeouts timeouts;
    private final Consumer<Address> connect;
    private final Consumer<String> onRoundFailed;
    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<Address> lookingUp = new HashSet<>();

    /** The names for which a look-up has ended, with or without addresses. */
    private final Set<Address> answered = new HashSet<>();

    /** Whether the dialer waits for a look-up, or for the next round. */
    private boolean waiting;

    private long pauseMillis = PAUSE_MILLIS_MIN;
    private long connectedMillis;
    private String lastProblems = "";

    /** Whether this round has left a server before the full connect timeout. */
    private boolean hurried;

    /** Counts the steps, so that a late timer does nothing. */
    private long step;

    Dialer(
            Driver driver,
            ServerList servers,
            Timeouts timeouts,
            Consumer<Address> connect,
            Consumer<String> onRoundFailed) {
        this.driver = driver;
        this.servers = servers;
        this.timeouts = timeouts;
        this.connect = connect;
        this.onRoundFailed = onRoundFailed;
    }

    void startRound() {
        lastProblems = problems();
        problems.clear();
        hurried = false;
        servers.startRound();
        tryNext();
    }

    /** Why the latest attempts have failed; empty if none has. */
    String problems() {
        return problems.isEmpty() ? lastProblems : String.join("; ", problems);
    }

    private void tryNext() {
        step++;
        Address address = servers.nextAddress();
        waiting = address == null;
        if (address != null) {
            connect.accept(address);
            return;
        }
        Address name = servers.nextName();
        if (name != null) {
            resolve(name);
            return;
        }
        if (!hurried && answered.containsAll(lookingUp)) {
            onRoundFailed.accept(problems());
        }
        pause();
    }

    private void resolve(Address name) {
        long current = step;
        String slow = "the DNS look-up of " + name.name() + " takes too long";
        if (lookingUp.add(name)) {
            later(timeouts.connectMillis(), () -> onTimeout(slow));
            driver.resolve(name, found -> onResolved(name, found, current));
        } else {
            onFailed(slow);
        }
    }

    /** A late answer is used, too: the next look-up would be just as slow. */
    private void onResolved(Address name, List<Address> found, long askedStep) {
        lookingUp.remove(name);
        answered.add(name);
        if (found.isEmpty()) {
            problems.add("unknown host " + name.name().substring(0, name.name().lastIndexOf(':')));
        }
        servers.onResolved(found);
        if (step == askedStep || (waiting && !found.isEmpty())) {
            tryNext();
        }
    }

    private void pause() {
        long limit =
                Math.min(pauseMillis, Math.max(PAUSE_MILLIS_MIN, timeouts.sessionMillis() / 8));
        later(driver.random().nextLong(limit / 2, limit), this::startRound);
        pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
    }

    private void later(long delayMillis, Runnable task) {
        long current = step;
        driver.schedule(
                delayMillis,
                () -> {
                    if (step == current) {
                        task.run();
                    }
                });
    }

    void onFailed(String problem) {
        problems.add(problem);
        tryNext();
    }

    void onTimeout(String problem) {
        hurried |= timeouts.connectMillis() < timeouts.connectMillisMax();
        timeouts.onSilence(driver.nowMillis());
        onFailed(problem);
    }

    void onConnected() {
        connectedMillis = driver.nowMillis();
    }

    /** Reconnects at once, unless the connection was very short. */
    void onLost(Address address) {
        servers.avoid(address);
        if (driver.nowMillis() - connectedMillis >= PAUSE_MILLIS_MAX) {
            pauseMillis = PAUSE_MILLIS_MIN;
            startRound();
        } else {
            pause();
        }
    }

    void stop() {
        waiting = false;
        step++;
    }
}
