package zabra.tools.subtree;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.admin.operations.Arguments;
import zabra.admin.operations.Operations;
import zabra.admin.reports.Reports;
import zabra.client.Children;
import zabra.client.ClientException;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.tools.connect.AdminClient;

/**
 * Reads a list of children in pages if it does not fit into one reply. Only Zabra has pages, and
 * only for administrators.
 */
public final class LongChildList {
    private static final String ADVICE =
            "The list of children may be too long for one reply. On Zabra, repeat the command as an"
                    + " administrator, for example with --local, and without a chroot or a watch.";

    private LongChildList() {}

    /** Asks for the whole list first. */
    public static Children read(ZabraClient client, String path) throws InterruptedException {
        return await(client, path, client.children(path));
    }

    /** The reply, or else the pages. If these fail too, it throws the error of the reply. */
    static Children await(ZabraClient client, String path, Reply<Children> reply)
            throws InterruptedException {
        try {
            return reply.await();
        } catch (ClientException failure) {
            if (!isTooLong(failure)) {
                throw failure;
            }
            try {
                List<String> names = readPages(client, path);
                return new Children(names, client.get(path).await().stat());
            } catch (ClientException | IOException e) {
                failure.addSuppressed(e);
                throw failure;
            }
        }
    }

    /** What to append to the message of an error; empty unless a list was too long. */
    public static String advice(ClientException failure) {
        return isTooLong(failure) ? ". " + ADVICE : "";
    }

    /** Whether the server had no memory for a list, or the client refused its length. */
    private static boolean isTooLong(ClientException failure) {
        return failure.operation().equals("children")
                && (failure.code() == ErrorCode.SYSTEMERROR || failure.isReplyTooLong());
    }

    private static List<String> readPages(ZabraClient client, String path)
            throws IOException, InterruptedException {
        client.sync(path).await();
        Optional<InetSocketAddress> server = client.server();
        List<String> names = new ArrayList<>();
        long cursor = 0;
        while (cursor >= 0) {
            Reports.ChildPage page =
                    AdminClient.look(
                            client, Operations.CHILDREN.with(new Arguments.Page(cursor, path)));
            if (!client.server().equals(server)) {
                throw new IOException("the client has moved to a server with other pages");
            }
            names.addAll(page.children());
            cursor = page.next();
        }
        return names;
    }
}
