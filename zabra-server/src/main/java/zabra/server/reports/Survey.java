package zabra.server.reports;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The steps that every survey of the members shares. The caller's question chooses the protocol.
 */
public final class Survey {
    private Survey() {}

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
        return start(question).completeOnTimeout(silence, millis, TimeUnit.MILLISECONDS).join();
    }

    /** Asks on another thread, because a server that is down takes seconds. */
    public static <A> CompletableFuture<A> start(Supplier<A> question) {
        return CompletableFuture.supplyAsync(question, Thread.ofVirtual().name("zabra-ask")::start);
    }
}
