package zabra.server.telemetry.events;

import zabra.protocol.quorum.QuorumMessage.MoveAnswer;

/** Tells operators what became of a move of the leader. */
public final class MoveMessages {
    private MoveMessages() {}

    /** One or two sentences for operators. */
    public static String text(MoveAnswer answer) {
        String server = "server " + answer.server();
        return switch (answer.verdict()) {
            case LEADS -> "Server " + answer.server() + " leads";
            case POSSIBLE -> "Server " + answer.server() + " can take over now";
            case FAILED ->
                    "The handover has failed, and "
                            + server
                            + " leads. The logs of the servers say why";
            case NO_LEADER ->
                    "The server that was asked has no leader that answers. zabra ensemble shows who"
                            + " leads";
            case ZOOKEEPER_LEADS ->
                    stays(server + " is ZooKeeper, which cannot hand over on request. Migrate it");
            case BUSY ->
                    stays(server + " starts, stops, hands over or changes the members. Try again");
            case SLOW_DISK ->
                    stays(
                            "the disk of "
                                    + server
                                    + " is so slow that all writes would wait for it. Stop that"
                                    + " server instead");
            case NO_VOTER ->
                    stays(server + " is no voter, or has the weight 0. Choose another one");
            case ABSENT ->
                    stays(server + " does not follow it. Start that server, or read its log");
            case JOINING -> stays(server + " still synchronizes. Try again when it serves");
            case ZOOKEEPER ->
                    stays(
                            server
                                    + " is ZooKeeper, which would disconnect its clients. Migrate"
                                    + " it first");
            case CANNOT_CONNECT ->
                    stays(
                            server
                                    + " cannot connect to "
                                    + answer.detail()
                                    + ". Check the firewall, the address, and the settings of TLS"
                                    + " and SASL on both servers");
            case CANNOT_WRITE ->
                    stays(
                            server
                                    + " could not store the next epoch: "
                                    + answer.detail()
                                    + ". Check the disk of its dataDir");
            case BEHIND ->
                    stays(
                            server
                                    + " answers or logs too slowly. Check its disk and its network,"
                                    + " and try again");
        };
    }

    private static String stays(String why) {
        return "The leader stays, because " + why;
    }
}
