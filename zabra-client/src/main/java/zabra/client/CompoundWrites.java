package zabra.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;

/** Writes that take several requests, and work on every server. Thread-safe. */
final class CompoundWrites {
    /** How often a write starts again because other clients change the same znodes. */
    private static final int RETRIES_MAX = 10;

    private static final int DELETES_AT_ONCE = 256;

    private final ZabraClient client;
    private final WriteOrder order;

    CompoundWrites(ZabraClient client, WriteOrder order) {
        this.order = order;
        this.client = client;
    }

    Reply<Created> createWithParents(
            String path, byte @Nullable [] data, CreateMode mode, List<Acl> acl) {
        return toReply(
                create(
                        new Operation.Create(path, copy(data), mode, List.copyOf(acl)),
                        RETRIES_MAX));
    }

    Reply<Stat> createOrSet(String path, byte @Nullable [] data, List<Acl> acl) {
        Operation.Create znode =
                new Operation.Create(path, copy(data), CreateMode.PERSISTENT, List.copyOf(acl));
        return toReply(
                order.run(path, data == null ? 0 : data.length, () -> set(znode, RETRIES_MAX)));
    }

    Reply<Void> deleteAll(String path) {
        return toReply(finishDelete(path, delete(path), RETRIES_MAX));
    }

    private static byte @Nullable [] copy(byte @Nullable [] data) {
        return data == null ? null : data.clone();
    }

    private CompletableFuture<Created> create(Operation.Create znode, int retries) {
        Reply<Created> first = client.create(znode.path(), znode.data(), znode.mode(), znode.acl());
        // If the parent is the root, only the chroot can be missing.
        if (retries == 0 || znode.path().lastIndexOf('/') <= 0) {
            return first;
        }
        return recover(
                first,
                ErrorCode.NONODE,
                () -> createParent(znode).thenCompose(done -> create(znode, retries - 1)));
    }

    private CompletableFuture<Void> createParent(Operation.Create child) {
        if (child.acl().stream().noneMatch(entry -> (entry.perms() & Acl.CREATE) != 0)) {
            return CompletableFuture.failedFuture(
                    new ClientException(
                            "create",
                            ErrorCode.INVALIDACL,
                            child.path(),
                            "a parent with this ACL could have no children; create the parent"
                                    + " first",
                            false));
        }
        Operation.Create parent =
                new Operation.Create(
                        Paths.parent(child.path()),
                        new byte[0],
                        CreateMode.PERSISTENT,
                        child.acl());
        return recover(
                create(parent, RETRIES_MAX).thenAccept(created -> {}),
                ErrorCode.NODEEXISTS,
                CompoundWrites::done);
    }

    private CompletableFuture<Stat> set(Operation.Create znode, int retries) {
        Reply<Stat> first = client.set(znode.path(), znode.data(), ZabraClient.ANY_VERSION);
        if (retries == 0) {
            return first;
        }
        return recover(
                first,
                ErrorCode.NONODE,
                () ->
                        recover(
                                create(znode, RETRIES_MAX).thenApply(Created::stat),
                                ErrorCode.NODEEXISTS,
                                () -> set(znode, retries - 1)));
    }

    private CompletableFuture<Void> delete(String path) {
        return recover(
                client.delete(path, ZabraClient.ANY_VERSION),
                ErrorCode.NONODE,
                CompoundWrites::done);
    }

    private CompletableFuture<Void> finishDelete(
            String path, CompletableFuture<Void> attempt, int retries) {
        if (retries == 0) {
            return attempt;
        }
        return recover(
                attempt,
                ErrorCode.NOTEMPTY,
                () ->
                        deleteChildren(path)
                                .thenCompose(
                                        done -> finishDelete(path, delete(path), retries - 1)));
    }

    private CompletableFuture<Void> deleteChildren(String path) {
        return recover(
                client.children(path)
                        .thenCompose(children -> deleteInBatches(path, children.names())),
                ErrorCode.NONODE,
                CompoundWrites::done);
    }

    private CompletableFuture<Void> deleteInBatches(String parent, List<String> names) {
        CompletableFuture<Void> all = done();
        for (int start = 0; start < names.size(); start += DELETES_AT_ONCE) {
            List<String> batch =
                    names.subList(start, Math.min(names.size(), start + DELETES_AT_ONCE));
            all = all.thenCompose(done -> deleteBatch(parent, batch));
        }
        return all;
    }

    /** Deletes the leaves at once, and then one subtree after the other. */
    private CompletableFuture<Void> deleteBatch(String parent, List<String> names) {
        CompletableFuture<Void> all = done();
        for (String name : names) {
            String child = Paths.child(parent, name);
            CompletableFuture<Void> attempt = delete(child);
            all = all.thenCompose(done -> finishDelete(child, attempt, RETRIES_MAX));
        }
        return all;
    }

    private static CompletableFuture<Void> done() {
        return CompletableFuture.completedFuture(null);
    }

    private static <T> CompletableFuture<T> recover(
            CompletableFuture<T> step, ErrorCode code, Supplier<CompletableFuture<T>> next) {
        return step.exceptionallyCompose(failure ->
                unwrap(failure) instanceof ClientException refusal && refusal.code() == code
                        ? next.get()
                        : step);
    }

    private static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    /** The first request is on its way, so the result cannot be cancelled. */
    private static <T> Reply<T> toReply(CompletableFuture<T> steps) {
        Reply<T> reply = new Reply<>(new AtomicBoolean(true));
        steps.whenComplete((value, failure) -> {
            if (failure == null) {
                reply.complete(value);
            } else {
                reply.completeExceptionally(unwrap(failure));
            }
        });
        return reply;
    }
}
