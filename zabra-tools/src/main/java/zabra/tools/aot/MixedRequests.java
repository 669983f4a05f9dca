package zabra.tools.aot;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import zabra.client.ConnectString;
import zabra.client.CreateMode;
import zabra.client.Operation;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;

/** Sends the kinds of request that the load generator lacks, and some that fail. */
final class MixedRequests {
    private static final String PARENT = "/training";

    private MixedRequests() {}

    static void ask(InetSocketAddress server) throws InterruptedException {
        try (ZabraClient client = ZabraClient.to(ConnectString.of(server)).connect()) {
            client.create(PARENT, new byte[0]).await();
            List<Reply<?>> replies = new ArrayList<>();
            round(client, PARENT + "/child", replies);
            for (CompletableFuture<?> reply : replies) {
                // Refused requests are part of it.
                reply.handle((_, _) -> null).join();
            }
            for (String left : client.children(PARENT).await().names()) {
                client.delete(PARENT + "/" + left, ZabraClient.ANY_VERSION).await();
            }
            client.delete(PARENT, ZabraClient.ANY_VERSION).await();
        }
    }

    private static void round(ZabraClient client, String path, List<Reply<?>> replies) {
        byte[] data = path.getBytes(StandardCharsets.UTF_8);
        int any = ZabraClient.ANY_VERSION;
        replies.add(client.exists(path, _ -> {}));
        replies.add(
                client.multi(
                        List.of(
                                new Operation.Create(path, data, CreateMode.PERSISTENT, Acl.OPEN),
                                new Operation.SetData(path, data, 0),
                                new Operation.Check(path, 1))));
        replies.add(client.create(path, data));
        replies.add(client.get(path, _ -> {}));
        replies.add(client.set(path, data, 7));
        replies.add(client.set(path, data, 1));
        replies.add(client.getAcl(path));
        replies.add(client.setAcl(path, Acl.OPEN, any));
        replies.add(client.sync(path));
        replies.add(client.children(PARENT, _ -> {}));
        replies.add(client.delete(path, any));
        replies.add(client.delete(path, any));
        replies.add(client.get(path));
    }
}
