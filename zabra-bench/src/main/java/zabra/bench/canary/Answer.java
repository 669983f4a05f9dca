package zabra.bench.canary;

import java.util.List;
import zabra.bench.canary.Probe.Action;
import zabra.protocol.ErrorCode;
import zabra.protocol.Printable;
import zabra.protocol.Stat;
import zabra.protocol.Zxid;

/**
 * What came of a request.
 *
 * @param notified the serial of the session's last read whose watch had fired before this reply
 */
record Answer(Probe probe, Origin origin, ErrorCode code, Content content, long notified) {
    private static final int SHOWN_CHARACTERS = 40;
    private static final int SHOWN_NAMES = 10;

    /** With these errors a request may have been executed or not. */
    private static final List<ErrorCode> UNANSWERED =
            List.of(
                    ErrorCode.CONNECTIONLOSS,
                    ErrorCode.SESSIONEXPIRED,
                    ErrorCode.SESSIONMOVED,
                    ErrorCode.OPERATIONTIMEOUT,
                    ErrorCode.REQUESTTIMEOUT);

    /** When, from which server and in which session the answer came. */
    record Origin(long time, String address, long session) {
        Event.Evidence evidence(String text) {
            return new Event.Evidence(time, address, Zxid.toString(session), Printable.line(text));
        }
    }

    /** {@code names} are the children of a znode, or the name of a new ticket. */
    record Content(String data, Stat stat, List<String> names) {
        static final Content NONE = of("", 0, 0, 0);

        static Content of(String data, long czxid, long mzxid, int version) {
            Stat stat = new Stat(czxid, mzxid, 0, 0, version, 0, 0, 0, 0, 0, 0);
            return new Content(data, stat, List.of());
        }
    }

    /** The answer to a write of an earlier run. */
    static Answer of(Write write, String path) {
        return new Answer(
                new Probe(Action.SET, 0, path, write.data()),
                new Origin(write.time(), write.address(), number(write.session())),
                ErrorCode.OK,
                Content.of(
                        write.data(),
                        number(write.czxid()),
                        number(write.mzxid()),
                        write.version()),
                0);
    }

    private static long number(String hex) {
        return Long.parseUnsignedLong(hex.replace("0x", ""), 16);
    }

    Write toWrite() {
        return new Write(
                origin.time(),
                origin.address(),
                Zxid.toString(origin.session()),
                data(),
                version(),
                Zxid.toString(stat().czxid()),
                Zxid.toString(stat().mzxid()));
    }

    Action action() {
        return probe.action();
    }

    boolean succeeded(Action action) {
        return action() == action && code == ErrorCode.OK;
    }

    boolean isUnanswered() {
        return UNANSWERED.contains(code);
    }

    String data() {
        return content.data();
    }

    Stat stat() {
        return content.stat();
    }

    int version() {
        return stat().version();
    }

    Event.Evidence evidence() {
        String request = action().request + (probe.path().isEmpty() ? "" : " " + probe.path());
        return origin.evidence(request + ": " + result());
    }

    private String result() {
        if (code != ErrorCode.OK) {
            return isUnanswered() ? "no reply" : code.toString();
        }
        return switch (action()) {
            case SET, GET ->
                    "\"%s\" is version %s, zxid %s"
                            .formatted(
                                    data().substring(
                                                    0, Math.min(data().length(), SHOWN_CHARACTERS)),
                                    version(),
                                    Zxid.toString(stat().mzxid()));
            case EXISTS -> "its children last changed at zxid " + Zxid.toString(stat().pzxid());
            case LIST, TAKE ->
                    content.names().stream().sorted().limit(SHOWN_NAMES).toList().toString();
            case CREATE, SYNC, RELEASE, BARRIER, MEMBERS, SIBLINGS, SIBLING, CLOSE -> "done";
        };
    }
}
