package zabra.cli.client;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import zabra.client.ClientException;
import zabra.client.ZabraClient;

/** A command that opens a session, reads or changes one znode, and closes the session. */
abstract class ZnodeCommand implements Callable<Integer> {
    @Mixin private ServerOption server;

    @Mixin private LocalOption local;

    @Spec private CommandSpec spec;

    abstract void run(ZabraClient client) throws InterruptedException;

    final void print(String line) {
        spec.commandLine().getOut().println(line);
    }

    @Override
    public final Integer call() throws IOException, InterruptedException {
        try (ZabraClient client = server.connect(local)) {
            run(client);
            return 0;
        } catch (ClientException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
