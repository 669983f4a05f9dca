package zabra.cli.training;

import zabra.cli.Main;
import zabra.cli.org.apache.zookeeper.server.quorum.QuorumPeerMain;
import zabra.tools.aot.CommandCache;

/** The main class of a training and of its temporary processes. No monitor looks for this name. */
public final class Training {
    private Training() {}

    public static void main(String[] args) {
        if (args.length == 3 && args[0].equals(CommandCache.TRAINING)) {
            TrainedCommands.run(CommandCache.valueOf(args[1]), args[2]);
            // The JVM writes the cache when it ends.
            Main.main(new String[] {"version"});
        } else {
            // The cache must contain the main class of real servers.
            QuorumPeerMain.main(args);
        }
    }
}
