package zabra.simulator.operator;

import java.util.Optional;
import zabra.protocol.Zxid;
import zabra.recovery.NewId;
import zabra.recovery.Request.EpochChoice;

/** A command line that the operator types on one server after the other. */
sealed interface Command {
    record Exact(Archive archive) implements Command {
        @Override
        public String toString() {
            return "restore --mode exact " + Zxid.toString(archive.lastZxid());
        }
    }

    /**
     * @param planned the id in the command of a plan; empty without a plan
     */
    record NewEpoch(Archive archive, long moment, EpochChoice epoch, Optional<NewId> planned)
            implements Command {
        @Override
        public String toString() {
            return "restore --until " + Zxid.toString(moment) + " " + epoch + " " + planned;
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
