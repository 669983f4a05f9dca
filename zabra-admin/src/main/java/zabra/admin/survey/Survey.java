package zabra.admin.survey;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import zabra.admin.operations.AdminException;

/**
 * The steps that every survey of the members shares. The caller's question chooses the protocol.
 */
public final class Survey {
    private static volatile Executor askers = Thread::startVirtualThread;
    private static volatile Executor awaited = askers;

    private Survey() {}

    /**
     * A server names threads that have started in advance. A command keeps virtual threads.
     *
     * @param forAll for the questions of {@link #start} and {@link #askAll}
     * @param forOne for those of {@link #within} and {@link #await}, which the others may call
     */
    public static void useThreads(Executor forAll, Executor forOne) {
        askers = forAll;
        awaited = forOne;
    }

    /** Asks all members at once, and returns the answers in the members' order. */
    public static <M, A> List<A> askAll(Collection<M> members, Function<M, A> question) {
        List<CompletableFuture<A>> asked =
                members.stream().map(member -> start(() -> question.apply(member))).toList();
        return asked.stream().map(CompletableFuture::join).toList();
    }

    /** The same, with the answers by member. */
    public static <M, A> Map<M, A> askEach(Collection<M> members, Function<M, A> question) {
        Map<M, A> answers = new LinkedHashMap<>();
        askAll(members, member -> Map.of(member, question.apply(member))).forEach(answers::putAll);
        return answers;
    }

    /** Returns {@code silence} if the answer takes too long. */
    public static <A> A within(long millis, A silence, Supplier<A> question) {
        return CompletableFuture.supplyAsync(question, awaited)
                .completeOnTimeout(silence, millis, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Asks on another thread, because a server that is down takes seconds. */
    public static <A> CompletableFuture<A> start(Supplier<A> question) {
        return CompletableFuture.supplyAsync(question, askers);
    }

    /** Makes a reply. */
    public interface Question<A> {
        A ask() throws AdminException;
    }

    /** Fails if the reply takes too long. The question then goes on. */
    public static <A> A await(long millis, Question<A> question) throws AdminException {
        FutureTask<A> task = new FutureTask<>(question::ask);
        awaited.execute(task);
        try {
            return task.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new AdminException(AdminException.Kind.NO_ANSWER, "timed out", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminException(AdminException.Kind.NO_ANSWER, "interrupted", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AdminException failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        }
    }
}
