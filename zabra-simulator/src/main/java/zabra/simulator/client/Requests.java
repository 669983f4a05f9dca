package zabra.simulator.client;

import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.SetWatches;
import zabra.simulator.check.Session;
import zabra.simulator.check.Watch;
import zabra.simulator.client.Script.Request;

/** Encodes requests. */
final class Requests {
    static final int ANY_VERSION = -1;

    private Requests() {}

    private static Request of(OpCode op, String path, JuteWriter body) {
        return new Request(op, path, body.toByteArray());
    }

    private static JuteWriter begin(String path) {
        return new JuteWriter().writeString(path);
    }

    /** A few hundred such paths fill the memory of a simulated server. */
    static String longPath(String owner, int number) {
        return "/" + owner + "_" + number + "x".repeat(1_000);
    }

    static Request empty(OpCode op) {
        return new Request(op, "/", new byte[0]);
    }

    static Request ofPath(OpCode op, String path) {
        return of(op, path, begin(path));
    }

    /** For the requests that have a version, a limit, a mode or a type behind the path. */
    static Request withNumber(OpCode op, String path, int number) {
        return of(op, path, begin(path).writeInt(number));
    }

    /** For the reads whose record is a path and a watch. */
    static Request read(OpCode op, String path, boolean watch) {
        return of(op, path, begin(path).writeBoolean(watch));
    }

    static Request filteredList(String path, boolean watch, int filter) {
        return of(OpCode.FILTERED_LIST, path, begin(path).writeBoolean(watch).writeByte(filter));
    }

    static Request create(OpCode op, String path, byte[] data, List<Acl> acl, int flags) {
        return of(op, path, createBody(path, data, acl, flags));
    }

    static Request createTtl(String path, byte[] data, int flags, long ttlMillis) {
        return of(
                OpCode.CREATE_TTL,
                path,
                createBody(path, data, Acl.OPEN, flags).writeLong(ttlMillis));
    }

    private static JuteWriter createBody(String path, byte[] data, List<Acl> acl, int flags) {
        JuteWriter body = begin(path).writeBuffer(data);
        Acl.writeList(body, acl);
        return body.writeInt(flags);
    }

    static Request setData(String path, byte[] data, int version) {
        return of(OpCode.SET_DATA, path, begin(path).writeBuffer(data).writeInt(version));
    }

    static Request setAcl(String path, List<Acl> acl, int version) {
        JuteWriter body = begin(path);
        Acl.writeList(body, acl);
        return of(OpCode.SET_ACL, path, body.writeInt(version));
    }

    /** A multi or a multiRead. */
    static Request multi(OpCode op, List<Request> parts) {
        JuteWriter body = new JuteWriter();
        for (Request part : parts) {
            new MultiHeader(part.op().code(), false, -1).write(body);
            body.writeBytes(part.body(), 0, part.body().length);
        }
        MultiHeader.END.write(body);
        return of(op, parts.isEmpty() ? "/" : parts.getFirst().path(), body);
    }

    /** Each text may be null. */
    static Request reconfig(String joining, String leaving, String members) {
        JuteWriter body = begin(joining).writeString(leaving).writeString(members);
        return of(OpCode.RECONFIG, "/zookeeper/config", body.writeLong(ANY_VERSION));
    }

    /** Sets the session's watches again on another connection. */
    static Request setWatches(Session session, long lastZxid) {
        SetWatches watches =
                new SetWatches(
                        lastZxid,
                        paths(session, Watch.Kind.DATA),
                        paths(session, Watch.Kind.CREATE),
                        paths(session, Watch.Kind.CHILDREN),
                        paths(session, Watch.Kind.PERSISTENT),
                        paths(session, Watch.Kind.RECURSIVE));
        OpCode op =
                watches.persistent().isEmpty() && watches.persistentRecursive().isEmpty()
                        ? OpCode.SET_WATCHES
                        : OpCode.SET_WATCHES2;
        JuteWriter body = new JuteWriter();
        watches.write(body, op);
        return of(op, "/", body);
    }

    private static List<String> paths(Session session, Watch.Kind kind) {
        return session.watches().stream()
                .filter(watch -> watch.kind() == kind)
                .map(Watch::path)
                .toList();
    }
}
