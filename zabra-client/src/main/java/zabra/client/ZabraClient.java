package zabra.client;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import zabra.client.session.Address;
import zabra.client.socket.ClientThread;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.KeeperFlags;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;

/**
 * A session with an ensemble. Requests are sent and answered in the order of the calls. Without a
 * connection they wait for one. If the connection breaks, those that were sent fail with {@link
 * ErrorCode#CONNECTIONLOSS}. The client reconnects by itself, and keeps its session, watches and
 * identities. With {@link ClientBuilder#autoRecover} it also replaces an expired session.
 *
 * <p>A request with an invalid path fails with {@link ErrorCode#BADARGUMENTS}.
 *
 * <p>Thread-safe. Only {@link #close} waits for the network.
 */
public final class ZabraClient implements AutoCloseable {
    /** Stands for any version of a znode. */
    public static final int ANY_VERSION = -1;

    private final ClientSession session;
    private final WriteOrder writeOrder = new WriteOrder();
    private final Delivery delivery;
    private final Chroot chroot;

    ZabraClient(ClientSession session, Delivery delivery, Chroot chroot) {
        this.session = session;
        this.delivery = delivery;
        this.chroot = chroot;
    }

    /**
     * Starts to build a client of these servers.
     *
     * @param servers {@code host:port,host:port/chroot}
     * @throws IllegalArgumentException where it does not name a server
     */
    public static ClientBuilder to(String servers) {
        return to(ConnectString.parse(servers));
    }

    /** Starts to build a client of these servers. */
    public static ClientBuilder to(ConnectString servers) {
        return new ClientBuilder(servers);
    }

    /** The ACL of each new znode whose request names none: see {@link ClientBuilder#defaultAcl}. */
    public List<Acl> defaultAcl() {
        return session.defaultAcl();
    }

    /** Creates a persistent znode with the {@link #defaultAcl}. */
    public Reply<Created> create(String path, byte @Nullable [] data) {
        return create(path, data, CreateMode.PERSISTENT);
    }

    /** Creates a znode with the {@link #defaultAcl}. */
    public Reply<Created> create(String path, byte @Nullable [] data, CreateMode mode) {
        return create(path, data, mode, defaultAcl());
    }

    /**
     * Creates a znode.
     *
     * @param data may be null
     */
    public Reply<Created> create(
            String path, byte @Nullable [] data, CreateMode mode, List<Acl> acl) {
        Call<Created> call =
                request(
                        CreateRecord.op(mode),
                        path,
                        out -> CreateRecord.write(out, chroot.toServer(path), data, mode, acl),
                        in -> new Created(chroot.toClient(in.readString()), Stat.read(in)));
        return Paths.isValid(mode.isSequential() ? path + "0" : path)
                ? call.submit()
                : call.refusePath(path);
    }

    /** Creates a persistent znode and its missing parents, with the {@link #defaultAcl}. */
    public Reply<Created> createWithParents(String path, byte @Nullable [] data) {
        return createWithParents(path, data, CreateMode.PERSISTENT);
    }

    /** Creates a znode and its missing parents, with the {@link #defaultAcl}. */
    public Reply<Created> createWithParents(String path, byte @Nullable [] data, CreateMode mode) {
        return createWithParents(path, data, mode, defaultAcl());
    }

    /**
     * Creates a znode and its missing parents. The parents are persistent, get the same ACL, and
     * stay after a failure. This takes several requests, so later calls may pass it.
     */
    public Reply<Created> createWithParents(
            String path, byte @Nullable [] data, CreateMode mode, List<Acl> acl) {
        return compoundWrites().createWithParents(path, data, mode, acl);
    }

    /** Replaces the data, or creates a persistent znode with the {@link #defaultAcl}. */
    public Reply<Stat> createOrSet(String path, byte @Nullable [] data) {
        return createOrSet(path, data, defaultAcl());
    }

    /**
     * Replaces the data, or creates a persistent znode as {@link #createWithParents} does. An
     * existing znode keeps its ACL.
     */
    public Reply<Stat> createOrSet(String path, byte @Nullable [] data, List<Acl> acl) {
        return compoundWrites().createOrSet(path, data, acl);
    }

    /**
     * Deletes a subtree, if it exists. This takes several requests, so later calls may pass it, and
     * a failure may leave a part. It refuses the servers' {@code /} and {@code /zookeeper}.
     */
    public Reply<Void> deleteAll(String path) {
        if (Paths.isValid(path)
                && List.of(Paths.ROOT, "/zookeeper").contains(chroot.toServer(path))) {
            Reply<Void> refused = new Reply<>();
            refused.completeExceptionally(
                    new ClientException(
                            "deleteAll",
                            ErrorCode.BADARGUMENTS,
                            path,
                            "the servers need this znode: name a subtree of your own",
                            false));
            return refused;
        }
        return compoundWrites().deleteAll(path);
    }

    /** Their requests stay in the present session, because they may rely on one of its locks. */
    private CompoundWrites compoundWrites() {
        return new CompoundWrites(
                new ZabraClient(session, new Delivery(delivery, session.replacement()), chroot),
                writeOrder);
    }

    /** Deletes a znode that has no children, if it has this version. */
    public Reply<Void> delete(String path, int version) {
        return call(
                OpCode.DELETE,
                path,
                out -> out.writeString(chroot.toServer(path)).writeInt(version),
                in -> null);
    }

    /**
     * Whether the present server offers {@link #deleteRecursive} and {@link #createIfNotExists}.
     * Zabra does with {@code keeper.extensions=true}.
     */
    public Reply<Boolean> offersKeeperWrites() {
        int wanted = KeeperFlags.CREATE_IF_NOT_EXISTS | KeeperFlags.REMOVE_RECURSIVE;
        // The watch flag sets no watch there. It keeps ZooKeeper's form of multiRead.
        return request(
                        OpCode.GET_DATA,
                        null,
                        out -> out.writeString(KeeperFlags.PATH).writeBoolean(true),
                        in -> {
                            byte[] flags = in.readBuffer();
                            boolean copiedIntoTheTree = Stat.read(in).czxid() != 0;
                            return !copiedIntoTheTree
                                    && flags != null
                                    && flags.length > 0
                                    && (flags[0] & wanted) == wanted;
                        })
                .whenAbsent(false)
                .send();
    }

    /**
     * Deletes a subtree atomically, if it exists. Fails with {@link ErrorCode#NOTEMPTY} if it has
     * more znodes than the caller or the server allows. Needs {@link #offersKeeperWrites}.
     */
    public Reply<Void> deleteRecursive(String path, int znodesMax) {
        return call(
                OpCode.REMOVE_RECURSIVE,
                path,
                out -> out.writeString(chroot.toServer(path)).writeInt(Math.max(0, znodesMax)),
                in -> null);
    }

    /** Like {@link #createIfNotExists(String, byte[], List)}, with the {@link #defaultAcl}. */
    public Reply<Void> createIfNotExists(String path, byte @Nullable [] data) {
        return createIfNotExists(path, data, defaultAcl());
    }

    /**
     * Creates a persistent znode. An existing one stays as it is. Needs {@link
     * #offersKeeperWrites}.
     */
    public Reply<Void> createIfNotExists(String path, byte @Nullable [] data, List<Acl> acl) {
        return call(
                OpCode.CREATE_IF_NOT_EXISTS,
                path,
                out ->
                        CreateRecord.write(
                                out, chroot.toServer(path), data, CreateMode.PERSISTENT, acl),
                in -> null);
    }

    /** The stat; empty where there is no such znode. */
    public Reply<Optional<Stat>> exists(String path) {
        return exists(path, false).send();
    }

    /** Also sets a watch. It fires once, when the znode is created, changed or deleted. */
    public Reply<Optional<Stat>> exists(String path, Watcher watcher) {
        return exists(path, true).watching(WatchRegistry.Table.DATA, watcher).send();
    }

    private Call<Optional<Stat>> exists(String path, boolean watch) {
        return read(OpCode.EXISTS, path, watch, in -> Optional.of(Stat.read(in)))
                .whenAbsent(Optional.empty());
    }

    /** Reads a znode. */
    public Reply<Znode> get(String path) {
        return get(path, false).send();
    }

    /** Also sets a watch. It fires once, when the znode is changed or deleted. */
    public Reply<Znode> get(String path, Watcher watcher) {
        return get(path, true).watching(WatchRegistry.Table.DATA, watcher).send();
    }

    private Call<Znode> get(String path, boolean watch) {
        return read(OpCode.GET_DATA, path, watch, in -> new Znode(in.readBuffer(), Stat.read(in)));
    }

    /** The znodes in the order of their paths, null for those that are not there. */
    public Reply<List<@Nullable Znode>> getAll(List<String> paths) {
        List<String> absolute = paths.stream().map(chroot::toServer).toList();
        Call<List<@Nullable Znode>> call =
                request(
                        OpCode.MULTI_READ,
                        null,
                        out -> Multi.writeReads(out, absolute),
                        Multi::readReads);
        return paths.stream()
                .filter(path -> !Paths.isValid(path))
                .findFirst()
                .map(call::refusePath)
                .orElseGet(call::submit);
    }

    /** Replaces the data, if the znode has this version. */
    public Reply<Stat> set(String path, byte @Nullable [] data, int version) {
        return call(
                OpCode.SET_DATA,
                path,
                out -> out.writeString(chroot.toServer(path)).writeBuffer(data).writeInt(version),
                Stat::read);
    }

    /** Lists the children. */
    public Reply<Children> children(String path) {
        return children(path, false).send();
    }

    /** Also sets a watch. It fires once, when a child comes or goes, or the znode does. */
    public Reply<Children> children(String path, Watcher watcher) {
        return children(path, true).watching(WatchRegistry.Table.CHILD, watcher).send();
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
                out -> out.writeString(chroot.toServer(path)),
                JuteReader::readInt);
    }

    /** The ephemeral znodes of this session whose paths begin with {@code prefix}. */
    public Reply<List<String>> ephemerals(String prefix) {
        return request(
                        OpCode.GET_EPHEMERALS,
                        prefix,
                        out -> out.writeString(chroot.toServer(prefix)),
                        in ->
                                in.readStrings().stream()
                                        .filter(chroot::contains)
                                        .map(chroot::toClient)
                                        .toList())
                .submit();
    }

    /** Reads the ACL of a znode. */
    public Reply<Permissions> getAcl(String path) {
        return call(
                OpCode.GET_ACL,
                path,
                out -> out.writeString(chroot.toServer(path)),
                in -> new Permissions(Acl.readList(in), Stat.read(in)));
    }

    /** Replaces the ACL, if it has this version ({@link Stat#aversion}). */
    public Reply<Stat> setAcl(String path, List<Acl> acl, int version) {
        return call(
                OpCode.SET_ACL,
                path,
                out -> {
                    out.writeString(chroot.toServer(path));
                    Acl.writeList(out, acl);
                    out.writeInt(version);
                },
                Stat::read);
    }

    /** Lets the server catch up with the leader, so that later reads see all earlier writes. */
    public Reply<Void> sync(String path) {
        return call(OpCode.SYNC, path, out -> out.writeString(chroot.toServer(path)), in -> null);
    }

    /** Does all of it or nothing; fails with a {@link MultiException} where one is refused. */
    public Reply<List<Operation.Result>> multi(List<Operation> operations) {
        List<Operation> all = List.copyOf(operations);
        return call(
                OpCode.MULTI,
                null,
                out -> Multi.write(out, all, chroot::toServer, defaultAcl()),
                in -> Multi.read(in, all, chroot::toClient));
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
    public Reply<Znode> reconfigure(
            @Nullable String joining,
            @Nullable String leaving,
            @Nullable String members,
            long version) {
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
        return this.<Void>request(
                        OpCode.ADD_WATCH,
                        path,
                        out -> out.writeString(chroot.toServer(path)).writeInt(mode.code()),
                        in -> null)
                .watching(table, watcher)
                .send();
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
                out -> out.writeString(chroot.toServer(path)).writeInt(kind.code()),
                in -> session.onWatchesRemoved(path, kind));
    }

    /**
     * Removes one watcher from a znode, and keeps the others. This needs no connection. The watcher
     * still gets the events that have already arrived.
     */
    public void removeWatcher(String path, Watcher watcher) {
        Objects.requireNonNull(path, "path");
        Watcher registered = delivery.wrap(watcher);
        boolean isUrgent = delivery.mode == Delivery.Mode.URGENT;
        session.driver().execute(() -> session.removeWatcher(path, registered, isUrgent));
    }

    /**
     * Adds an identity to this connection and all later ones, even if the reply is lost. If a
     * server refuses it, the state becomes {@link SessionState#AUTH_FAILED}.
     */
    public Reply<Void> addAuth(String scheme, byte[] secret) {
        return call(
                OpCode.AUTH,
                null,
                out -> out.writeInt(0).writeString(scheme).writeBuffer(secret),
                in -> null);
    }

    /** Lists the identities of this connection. */
    public Reply<List<Identity>> whoAmI() {
        return call(
                OpCode.WHO_AM_I,
                null,
                out -> {},
                in -> in.readVector(each -> new Identity(each.readString(), each.readString())));
    }

    private <T> Call<T> read(
            OpCode op, String path, boolean watch, Function<JuteReader, T> result) {
        return request(
                op,
                path,
                out -> out.writeString(chroot.toServer(path)).writeBoolean(watch),
                result);
    }

    private <T> Reply<T> call(
            OpCode op,
            @Nullable String path,
            Consumer<JuteWriter> body,
            Function<JuteReader, T> result) {
        return request(op, path, body, result).send();
    }

    private <T> Call<T> request(
            OpCode op,
            @Nullable String path,
            Consumer<JuteWriter> body,
            Function<JuteReader, T> result) {
        return new Call<>(session, delivery, op, path, body, result);
    }

    ClientSession session() {
        return session;
    }

    /** The current state. The listener may not have received it yet. */
    public SessionState state() {
        return session.state();
    }

    /** The session's number; 0 before its first connection. */
    public long sessionId() {
        return session.machine().key().id();
    }

    /** The password for {@link ClientBuilder#resume}. */
    public byte[] sessionPassword() {
        return session.machine().key().password().clone();
    }

    /** The session timeout that the server has chosen. */
    public Duration sessionTimeout() {
        return Duration.ofMillis(timeoutMillis());
    }

    /** The {@link #sessionTimeout} in milliseconds. */
    public int timeoutMillis() {
        return session.machine().timeoutMillis();
    }

    /** Which server has answered last; empty before the first connection. */
    public Optional<InetSocketAddress> server() {
        return Optional.ofNullable(session.machine().server()).map(Address::socket);
    }

    /** Like {@link #close}, but does not wait. The result completes after all other replies. */
    public Reply<Void> closeAsync() {
        return (Reply<Void>) session.close().copy();
    }

    /**
     * Closes the session, which deletes its ephemeral znodes. Waits up to five seconds for the
     * server. Without a connection the session lasts until its timeout.
     */
    @Override
    public void close() {
        Future<?> drained = session.close();
        if (ClientThread.isCurrent(ClientThread.Role.TASK)) {
            // This is the callback of a lost lock, and the session waits for it.
            return;
        }
        try {
            session.ended().get();
            if (!ClientThread.isCurrent(ClientThread.Role.REPLIES)) {
                drained.get(ClientSession.CLOSE_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (TimeoutException | ExecutionException e) {
            // A stage of the application blocks. The other replies complete when it returns.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
