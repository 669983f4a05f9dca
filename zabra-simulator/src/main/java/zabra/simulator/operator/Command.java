package zabra.simulator.operator;

import zabra.protocol.Zxid;
import zabra.recovery.Request.EpochChoice;

/** A command line that the operator types on one server after the other. */
sealed interface Command {
    record Exact(Archive archive) implements Command {
        @Override
        public String toString() {
            return "restore --mode exact " + Zxid.toString(archive.lastZxid());
        }
    }

    record NewEpoch(Archive archive, long moment, EpochChoice epoch) implements Command {
        @Override
        public String toString() {
            return "restore --until " + Zxid.toString(moment) + " " + epoch;
        }
    }

    /**
     * @param ofExact whether the restore had the mode exact. The command line does not say that
     */
    record Back(long zxid, boolean ofExact, boolean mayEmpty) implements Command {
        Back withReplace() {
            return new Back(zxid, ofExact, true);
        }

        @Override
        public String toString() {
            return "restore --back " + Zxid.toString(zxid) + (mayEmpty ? " --replace" : "");
        }
    }

    record Rescue() implements Command {
        @Override
        public String toString() {
            return "rescue";
        }
    }
}
