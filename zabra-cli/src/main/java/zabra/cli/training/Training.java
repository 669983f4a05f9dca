package zabra.cli.training;

import zabra.cli.org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** The main class of a training and of its temporary servers. No monitor looks for this name. */
public final class Training {
    private Training() {}

    public static void main(String[] args) {
        // The cache must contain the main class of real servers.
        QuorumPeerMain.main(args);
    }
}
