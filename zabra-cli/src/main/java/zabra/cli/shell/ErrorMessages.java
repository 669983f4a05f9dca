package zabra.cli.shell;

import zabra.client.ClientException;
import zabra.protocol.ErrorCode;
import zabra.tools.subtree.LongChildList;

/** The messages that ZooKeeper's shell prints for failed requests. */
final class ErrorMessages {
    private ErrorMessages() {}

    static String text(ClientException refusal) {
        return reason(refusal) + LongChildList.advice(refusal);
    }

    private static String reason(ClientException refusal) {
        String path = refusal.path() == null ? "" : refusal.path();
        return switch (refusal.code()) {
            case NONODE -> "Node does not exist: " + path;
            case NODEEXISTS -> "Node already exists: " + path;
            case NOTEMPTY -> "Node not empty: " + path;
            case NOCHILDRENFOREPHEMERALS -> "Ephemerals cannot have children: " + path;
            case NOTREADONLY -> "Not a read-only call: " + path;
            case INVALIDACL -> "Acl is not valid : " + path;
            case NOAUTH -> "Insufficient permission : " + path;
            case BADARGUMENTS -> "Arguments are not valid : " + path;
            case BADVERSION -> "version No is not valid : " + path;
            case QUOTAEXCEEDED -> "Quota has exceeded : " + path;
            case RECONFIGINPROGRESS ->
                    "Another reconfiguration is in progress -- concurrent reconfigs not supported"
                            + " (yet)";
            case NEWCONFIGNOQUORUM ->
                    "No quorum of new config is connected and up-to-date with the leader of last"
                            + " commmitted config - try invoking reconfiguration after new servers"
                            + " are connected and synced";
            // It says which server does not answer, and why.
            case CONNECTIONLOSS, REQUESTTIMEOUT, AUTHFAILED, SESSIONEXPIRED -> refusal.getMessage();
            default ->
                    "KeeperErrorCode = "
                            + name(refusal.code())
                            + (path.isEmpty() ? "" : " for " + path);
        };
    }

    private static String name(ErrorCode code) {
        return switch (code) {
            case SYSTEMERROR -> "SystemError";
            case RUNTIMEINCONSISTENCY -> "RuntimeInconsistency";
            case DATAINCONSISTENCY -> "DataInconsistency";
            case MARSHALLINGERROR -> "MarshallingError";
            case UNIMPLEMENTED -> "Unimplemented";
            case OPERATIONTIMEOUT -> "OperationTimeout";
            case EPHEMERALONLOCALSESSION -> "Ephemeral node on local session";
            case NOWATCHER -> "No such watcher";
            case RECONFIGDISABLED -> "Reconfig is disabled";
            case SESSIONCLOSEDREQUIRESASLAUTH ->
                    "Session closed because client failed to authenticate";
            case THROTTLEDOP -> "Op throttled due to high load";
            default -> code.toString();
        };
    }
}
