package zabra.simulator.procedure;

import java.util.List;
import java.util.stream.Collectors;

/** One action of an operator or a client. A step that does not fit the moment does nothing. */
public sealed interface Step {
    /**
     * Writes the server's configuration, and starts its process without waiting.
     *
     * @param voters its {@code server.N} lines; none for a single server
     */
    record Start(long sid, List<Long> voters) implements Step {
        @Override
        public String toString() {
            return "start s" + sid + (voters.isEmpty() ? " as a single server" : with(voters));
        }
    }

    /** Asks the process to end, and waits for its end. */
    record Stop(long sid) implements Step {
        @Override
        public String toString() {
            return "stop s" + sid;
        }
    }

    record Kill(long sid) implements Step {
        @Override
        public String toString() {
            return "kill s" + sid;
        }
    }

    /** Kills the server, and empties its volume. */
    record Wipe(long sid) implements Step {
        @Override
        public String toString() {
            return "wipe s" + sid;
        }
    }

    /** Copies the server's volume, as a snapshot of the storage does. */
    record Copy(long sid, String volume) implements Step {
        @Override
        public String toString() {
            return "copy the volume of s" + sid + " as " + volume;
        }
    }

    /** Restores a backup of the server to another machine, which then serves one write. */
    record Stage(long sid, String volume) implements Step {
        /** The znode that only the restored copy creates. */
        public static final String WRITE = "/staging";

        @Override
        public String toString() {
            return "restore a backup of s" + sid + " to staging, whose volume is " + volume;
        }
    }

    /** Kills the server, and gives it a copy of that volume. */
    record Mount(long sid, String volume) implements Step {
        @Override
        public String toString() {
            return "mount " + volume + " on s" + sid;
        }
    }

    /** Creates a znode through this server, if the server serves under both rules. */
    record Write(long sid, String path) implements Step {
        @Override
        public String toString() {
            return "create " + path + " at s" + sid;
        }
    }

    /** Sends a reconfig in the same way, and does not wait for its reply. */
    record Reconfigure(long sid, List<Long> voters) implements Step {
        @Override
        public String toString() {
            return "reconfig at s" + sid + with(voters);
        }
    }

    record Pause(long micros) implements Step {
        @Override
        public String toString() {
            return "pause for " + (micros % 1_000 == 0 ? micros / 1_000 + " ms" : micros + " µs");
        }
    }

    /** Waits until the server answers {@code ruok}. */
    record AwaitImok(long sid) implements Step {
        @Override
        public String toString() {
            return "await imok of s" + sid;
        }
    }

    /** Waits until the running servers have settled, and compares the two rules. */
    record Compare() implements Step {
        @Override
        public String toString() {
            return "settle and compare";
        }
    }

    private static String with(List<Long> voters) {
        return voters.stream()
                .map(String::valueOf)
                .collect(Collectors.joining(" ", " with the voters ", ""));
    }
}
