package zabra.cli.org.apache.zookeeper.server.quorum;

import zabra.cli.Main;

/** {@link Main} under the name by which scripts find a server. It takes the same arguments. */
public final class QuorumPeerMain {
    private QuorumPeerMain() {}

    public static void main(String[] args) {
        Main.main(args);
    }
}
