package zabra.client;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;

/**
 * A session with an ensemble. Requests are sent in the order of the calls and answered in that
 * order. Without a connection they wait for one; those on a connection that breaks fail with {@link
 * ErrorCode#CONNECTIONLOSS}, because nobody knows if they were done. The client connects again by
 * itself and keeps its session, its watches and its identities.
 *
 * <p>Any number of requests may be on their way, and each takes memory: who sends very many waits
 * for the first replies in between.
 *
 * <p>Thread-safe. No method but {@link #close} waits for the network.
 */
public final class ZabraClient implements AutoCloseable {
    /** Stands for any version of a znode. */
    public static final int ANY_VERSION = -1;

    private static final int FAREWELL_SECONDS = 5;

    private final ConnectString servers;
    private final Outbox outbox = new Outbox();
    private final WatchRegistry watches = new WatchRegistry();
    private final Session session;

    ZabraClient(SessionOptions options) {
        servers = options.servers();
        session = new Session(options, outbox, watches, this::absolute, this::relative);
        session.start();
    }

    /**
     * Says where to connect.
     *
     * @param servers {@code host:port,host:port/chroot}
     * @throws IllegalArgumentException where it does not name a server
     */
    public static ClientBuilder to(String servers) {
        return to(ConnectString.parse(servers));
    }

    /** Says where to connect. */
    public static ClientBuilder to(ConnectString servers) {
        return new ClientBuilder(servers);
    }

    /** Creates a persistent znode that is open to everybody. */
    public Reply<Created> create(String path, byte[] data) {
        return create(path, data, CreateMode.PERSISTENT, Acl.OPEN);
    }

    /**
     * Creates a znode.
     *
     * @param data may be null
     */
    public Reply<Created> create(String path, byte[] data, CreateMode mode, List<Acl> acl) {
        return call(
                CreateRecord.op(mode),
                path,
                out -> CreateRecord.write(out, absolute(path), data, mode, acl),
                in -> new Created(relative(in.readString()), Stat.read(in)));
    }

    /** Deletes a znode that has no children, if it has this version. */
    public Reply<Void> delete(String path, int version) {
        return call(
                OpCode.DELETE,
                path,
                out -> out.writeString(absolute(path)).writeInt(version),
                _ -> null);
    }

    /** The stat; empty where there is no such znode. */
    public Reply<Optional<Stat>> exists(String path) {
        return send(exists(path, false));
    }

    /** The same; {@code watcher} is told once, when the znode is created, changed or deleted. */
    public Reply<Optional<Stat>> exists(String path, Watcher watcher) {
        return send(
                exists(path, true)
                        .then(error -> {
                            if (error == 0) {
                                watches.add(WatchRegistry.Table.DATA, path, watcher);
                            } else if (error == ErrorCode.NONODE.code()) {
                                watches.add(WatchRegistry.Table.EXIST, path, watcher);
                            }
                        }));
    }

    private Call<Optional<Stat>> exists(String path, boolean watch) {
        return read(OpCode.EXISTS, path, watch, in -> Optional.of(Stat.read(in)))
                .whenAbsent(Optional::empty);
    }

    /** Reads a znode. */
    public Reply<Znode> get(String path) {
        return send(get(path, false));
    }

    /** The same; {@code watcher} is told once, when the znode is changed or deleted. */
    public Reply<Znode> get(String path, Watcher watcher) {
        return send(get(path, true).then(whenRead(WatchRegistry.Table.DATA, path, watcher)));
    }

    private Call<Znode> get(String path, boolean watch) {
        return read(OpCode.GET_DATA, path, watch, in -> new Znode(in.readBuffer(), Stat.read(in)));
    }

    /** The znodes in the order of their paths, null for those that are not there. */
    public Reply<List<Znode>> getAll(List<String> paths) {
        List<String> absolute = paths.stream().map(this::absolute).toList();
        return call(
                OpCode.MULTI_READ, null, out -> Multi.writeReads(out, absolute), Multi::readReads);
    }

    /** Replaces the data, if the znode has this version. */
    public Reply<Stat> set(String path, byte[] data, int version) {
        return call(
                OpCode.SET_DATA,
                path,
                out -> out.writeString(absolute(path)).writeBuffer(data).writeInt(version),
                Stat::read);
    }

    /** Lists the children. */
    public Reply<Children> children(String path) {
        return send(children(path, false));
    }

    /** The same; {@code watcher} is told once, when a child comes or goes, or the znode does. */
    public Reply<Children> children(String path, Watcher watcher) {
        return send(children(path, true).then(whenRead(WatchRegistry.Table.CHILD, path, watcher)));
    }

    private Call<Children> children(String path, boolean watch) {
        return read(
                OpCode.GET_CHILDREN2,
                path,
                watch,
                in -> new Children(in.readStrings(), Stat.read(in)));
    }

    /** How many znodes are below this one, at any depth. */
    public Reply<Integer> countBelow(String path) {
        return call(
                OpCode.GET_ALL_CHILDREN_NUMBER,
                path,
                out -> out.writeString(absolute(path)),
                JuteReader::readInt);
    }

    /** The ephemeral znodes of this session whose paths begin with {@code prefix}. */
    public Reply<List<String>> ephemerals(String prefix) {
        return call(
                OpCode.GET_EPHEMERALS,
                prefix,
                out -> out.writeString(absolute(prefix)),
                in -> in.readStrings().stream().map(this::relative).toList());
    }

    /** Who may do what with a znode. */
    public Reply<Permissions> getAcl(String path) {
        return call(
                OpCode.GET_ACL,
                path,
                out -> out.writeString(absolute(path)),
                in -> new Permissions(Acl.readList(in), Stat.read(in)));
    }

    /** Replaces the ACL, if it has this version ({@link Stat#aversion}). */
    public Reply<Stat> setAcl(String path, List<Acl> acl, int version) {
        return call(
                OpCode.SET_ACL,
                path,
                out -> {
                    out.writeString(absolute(path));
                    Acl.writeList(out, acl);
                    out.writeInt(version);
                },
                Stat::read);
    }

    /** What is read after it has all that was written anywhere before. */
    public Reply<Void> sync(String path) {
        return call(OpCode.SYNC, path, out -> out.writeString(absolute(path)), _ -> null);
    }

    /** Does all of it or nothing; fails with a {@link MultiException} where one is refused. */
    public Reply<List<Operation.Result>> multi(List<Operation> operations) {
        List<Operation> all = List.copyOf(operations);
        return call(
                OpCode.MULTI,
                null,
                out -> Multi.write(out, all, this::absolute),
                in -> Multi.read(in, all, this::relative));
    }

    /**
     * Changes the membership of the ensemble: either {@code members}, the whole new list, or {@code
     * joining} and {@code leaving}; what is not meant is null.
     *
     * @param joining lines {@code server.N=…}, separated by commas
     * @param leaving numbers, separated by commas
     * @param version of the present configuration, or -1
     * @return the new configuration
     */
    public Reply<Znode> reconfigure(String joining, String leaving, String members, long version) {
        return call(
                OpCode.RECONFIG,
                null,
                out ->
                        out.writeString(joining)
                                .writeString(leaving)
                                .writeString(members)
                                .writeLong(version),
                in -> new Znode(in.readBuffer(), Stat.read(in)));
    }

    /**
     * Watches a znode, there or not, until {@link #removeWatches}. What changes while there is no
     * connection is not told: read anew when the {@link SessionListener} says that there is one.
     */
    public Reply<Void> addWatch(String path, WatchMode mode, Watcher watcher) {
        WatchRegistry.Table table =
                mode == WatchMode.PERSISTENT
                        ? WatchRegistry.Table.PERSISTENT
                        : WatchRegistry.Table.RECURSIVE;
        return send(
                new Call<Void>(
                                OpCode.ADD_WATCH,
                                path,
                                out -> out.writeString(absolute(path)).writeInt(mode.code()),
                                _ -> null)
                        .then(whenRead(table, path, watcher)));
    }

    /**
     * Ends this client's watches of a znode; fails where it has none of this kind.
     *
     * @return the kinds that there were
     */
    public Reply<Set<WatchKind>> removeWatches(String path, WatchKind kind) {
        return call(
                OpCode.REMOVE_WATCHES,
                path,
                out -> out.writeString(absolute(path)).writeInt(kind.code()),
                _ -> watches.remove(path, kind));
    }

    /** Proves who we are, on this connection and all to come. */
    public Reply<Void> addAuth(String scheme, byte[] secret) {
        Auth auth = new Auth(scheme, secret);
        return send(
                new Call<Void>(OpCode.AUTH, null, auth::write, _ -> null)
                        .then(error -> {
                            if (error == 0) {
                                session.add(auth);
                            }
                        }));
    }

    /** Who the server takes us for. */
    public Reply<List<Identity>> whoAmI() {
        return call(
                OpCode.WHO_AM_I,
                null,
                _ -> {},
                in -> in.readVector(each -> new Identity(each.readString(), each.readString())));
    }

    private IntConsumer whenRead(WatchRegistry.Table table, String path, Watcher watcher) {
        return error -> {
            if (error == 0) {
                watches.add(table, path, watcher);
            }
        };
    }

    private <T> Call<T> read(
            OpCode op, String path, boolean watch, Function<JuteReader, T> result) {
        return new Call<>(
                op, path, out -> out.writeString(absolute(path)).writeBoolean(watch), result);
    }

    private <T> Reply<T> call(
            OpCode op, String path, Consumer<JuteWriter> body, Function<JuteReader, T> result) {
        return send(new Call<>(op, path, body, result));
    }

    private <T> Reply<T> send(Call<T> call) {
        outbox.submit(call);
        return call.reply();
    }

    /** As the server knows it. */
    private String absolute(String path) {
        if (servers.chroot().isEmpty()) {
            return path;
        }
        if (!path.startsWith(Paths.ROOT)) {
            throw new IllegalArgumentException("the path '" + path + "' does not begin with /");
        }
        return path.equals(Paths.ROOT) ? servers.chroot() : servers.chroot() + path;
    }

    /** As this client knows it. */
    private String relative(String path) {
        if (servers.chroot().isEmpty() || !path.startsWith(servers.chroot())) {
            return path;
        }
        String rest = path.substring(servers.chroot().length());
        return rest.isEmpty() ? Paths.ROOT : rest;
    }

    /** How the session is. */
    public SessionState state() {
        return session.state();
    }

    /** The session's number; 0 before the first connection. */
    public long sessionId() {
        return session.id();
    }

    /** What the server made of the wanted timeout. */
    public int timeoutMillis() {
        return session.timeoutMillis();
    }

    /** Which server has answered last; empty before the first connection. */
    public Optional<InetSocketAddress> server() {
        return Optional.ofNullable(session.server());
    }

    /**
     * Ends the session, and with it its ephemeral znodes. Waits a few seconds for the server to say
     * so; without a connection the session lasts until its timeout.
     */
    @Override
    public void close() {
        if (outbox.isOpen()) {
            try {
                call(OpCode.CLOSE_SESSION, null, _ -> {}, _ -> null)
                        .get(FAREWELL_SECONDS, TimeUnit.SECONDS);
            } catch (TimeoutException | ExecutionException e) {
                // It ends by its timeout.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        session.end(SessionState.CLOSED, ErrorCode.SESSIONEXPIRED, "the client is closed");
    }
}
