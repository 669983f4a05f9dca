package zabra.tools.subtree;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import zabra.client.ClientSession;
import zabra.client.ZabraClient;

/**
 * Sends many requests in few writes to the socket. A fast server answers each request before the
 * next one comes, and then each request would cost the client two system calls.
 */
final class Together {
    private Together() {}

    /** {@code request} runs on this thread, while it holds the client's lock. It must not wait. */
    static <T, R> List<R> send(ZabraClient client, List<T> items, Function<T, R> request) {
        List<R> sent = new ArrayList<>(items.size());
        ClientSession.of(client)
                .driver()
                .execute(() -> items.forEach(item -> sent.add(request.apply(item))));
        if (sent.size() != items.size()) {
            // The driver only logs what a task throws. A part of the requests must not pass as all.
            throw new IllegalStateException(
                    "The client sent only " + sent.size() + " of " + items.size() + " requests");
        }
        return sent;
    }
}
