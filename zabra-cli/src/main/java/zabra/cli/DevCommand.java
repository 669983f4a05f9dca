package zabra.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import zabra.cli.launcher.ForegroundServer;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.network.client.ClientPortOptions;
import zabra.tools.dev.EnsembleLayout;
import zabra.tools.dev.FreePorts;
import zabra.tools.dev.LocalEnsemble;
import zabra.tools.dev.ServerFiles;

/** An ensemble to develop against: nothing to configure, nothing left behind. */
@Command(
        name = "dev",
        description = {
            "Runs a local ensemble of three servers for development.",
            "",
            "Each server is a separate process. If you kill one, it is started again. The servers"
                + " listen on this machine only and answer every four-letter word. Their data is"
                + " deleted when you stop them, unless you give --data."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:stopped as asked (SIGTERM, Ctrl-C)",
            "1:a server did not start, or none is left",
            "2:wrong arguments"
        },
        footer = {
            "",
            "Examples:",
            "  zabra dev",
            "  zabra dev --servers 1           one server, which stands alone",
            "  zabra dev --port 0              any free ports",
            "  zabra dev --data ./zk           data that stays",
            "  zabra dev --host 0.0.0.0        for other machines and containers too"
        })
final class DevCommand extends Subcommand {
    private static final int USUAL_PORT = 2181;
    private static final int USUAL_SERVERS = 3;
    private static final int PORT_MAX = 65535;

    @Option(
            names = "--servers",
            description =
                    "How many servers: 1, 3 or 5. Default: 3, or as many as have data in --data.")
    private Integer servers;

    @Option(
            names = "--port",
            description =
                    "The client port of the first server; the others use the next ones. 0 chooses"
                            + " free ports. Default: 2181, or free ports if one of them is taken."
                            + " Each server's console, quorum and election ports are "
                            + EnsembleLayout.CONSOLE_OFFSET
                            + ", "
                            + EnsembleLayout.QUORUM_OFFSET
                            + " and "
                            + EnsembleLayout.ELECTION_OFFSET
                            + " higher, if they are free.")
    private Integer port;

    @Option(
            names = "--host",
            defaultValue = "localhost",
            description = "The address where clients connect. Default: ${DEFAULT-VALUE}.")
    private String host;

    @Option(
            names = {"--data", "--dir"},
            paramLabel = "DIR",
            description = "Keep the data in this directory.")
    private Path data;

    @Option(
            names = "--heap",
            paramLabel = "MB",
            defaultValue = "256",
            description = "Heap of each server. Default: ${DEFAULT-VALUE}.")
    private int heap;

    @Option(names = "--no-restart", description = "Do not restart a server that ends.")
    private boolean noRestart;

    @Option(
            names = {"-v", "--verbose"},
            description =
                    "Print the servers' logs, instead of writing them to files in their"
                            + " directories.")
    private boolean verbose;

    @Override
    protected int run() throws IOException, InterruptedException {
        if (verbose && report.isJson()) {
            throw report.usage("Give either --verbose or --json: both print to standard output");
        }
        PrintWriter out = report.text();
        int count = count();
        List<Integer> ports = ports(count, out);

        Path directory =
                data == null ? Files.createTempDirectory("zabra-dev-") : data.toAbsolutePath();

        EnsembleLayout layout =
                EnsembleLayout.withConsoles(
                        directory,
                        host,
                        ports,
                        ports.getFirst() == (port == null ? USUAL_PORT : port));
        layout.write();
        out.println(
                "Starting " + (count == 1 ? "a server" : count + " servers") + " in " + directory);
        out.flush();
        LocalEnsemble ensemble =
                new LocalEnsemble(
                        layout,
                        new LocalEnsemble.Options(Main.class.getName(), heap, !noRestart, verbose),
                        out);
        return run(ensemble, layout, out);
    }

    private int run(LocalEnsemble ensemble, EnsembleLayout layout, PrintWriter out)
            throws IOException, InterruptedException {
        AtomicInteger code = new AtomicInteger(ExitCode.OK);
        Thread hook = new Thread(() -> stop(ensemble, layout, code), "shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        if (!ensemble.start()) {
            if (ensemble.isStopping()) {
                return ExitCode.OK;
            }
            code.set(ExitCode.FAILED);
            printJsonIfAsked(Failure.failed("the servers did not start"));
            return ExitCode.FAILED;
        }
        banner(out, ensemble, layout);
        report.jsonResult(
                new JsonObject()
                        .put("servers", layout.connectString())
                        .put("console", layout.consoleUrl(layout.servers().getFirst()))
                        .put("directory", layout.directory()));
        if (!ensemble.watch()) {
            code.set(ExitCode.FAILED);
            return fail("zabra: ", Failure.failed("no server is left"), ExitCode.FAILED);
        }
        return ExitCode.OK;
    }

    /**
     * The last thing done, however the process ends. A JVM that a signal stops would exit with the
     * signal's number; the code that is true is 0 for a stop that was asked for.
     */
    private void stop(LocalEnsemble ensemble, EnsembleLayout layout, AtomicInteger code) {
        int ended = code.get();
        try {
            ensemble.stop();
            if (data == null) {
                ServerFiles.delete(layout.directory());
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            System.err.println("zabra: stopping failed: " + e);
            ended = ExitCode.FAILED;
        }
        System.out.flush();
        Runtime.getRuntime().halt(ended);
    }

    private int count() {
        int there = data == null ? 0 : EnsembleLayout.serversIn(data);
        int count = servers != null ? servers : there > 0 ? there : USUAL_SERVERS;
        if (count != 1 && count != 3 && count != 5) {
            throw report.usage("--servers " + count + ": expected 1, 3 or 5");
        }
        if (there > 0 && there != count) {
            throw report.usage(
                    data
                            + " holds the data of "
                            + there
                            + (there == 1 ? " server" : " servers")
                            + ": remove --servers, or use another directory");
        }
        return count;
    }

    /** The client ports. Fails if those that the user asked for are taken. */
    private List<Integer> ports(int count, PrintWriter out) throws IOException {
        if (!FreePorts.isOfThisMachine(host)) {
            throw report.usage("--host " + host + ": not an address of this machine");
        }
        if (port != null && (port < 0 || port + count - 1 > PORT_MAX)) {
            throw report.usage(
                    "--port %d: expected 0 to %d, for %d servers"
                            .formatted(port, PORT_MAX - count + 1, count));
        }
        if (port != null && port == 0) {
            return FreePorts.find(host, count, List.of());
        }
        int first = port == null ? USUAL_PORT : port;
        List<Integer> ports = new ArrayList<>();
        for (int each = first; each < first + count; each++) {
            if (FreePorts.isFree(host, each)) {
                ports.add(each);
            } else if (port == null) {
                out.println("Port " + each + " is taken, so free ports are used.");
                return FreePorts.find(host, count, List.of());
            } else {
                throw new IOException(
                        ForegroundServer.bindFailure(
                                new ClientPortOptions(each, host, -1), "Address already in use"));
            }
        }
        return ports;
    }

    private void banner(PrintWriter out, LocalEnsemble ensemble, EnsembleLayout layout) {
        EnsembleLayout.Server first = layout.servers().getFirst();
        String address = layout.address(first);
        out.printf(
                """

                Zabra is ready. Connect to

                    %1$s

                  zkCli.sh -server %1$s
                  python3 -c 'import kazoo.client as k; c = k.KazooClient("%1$s"); c.start(); print(c.get_children("/"))'
                  echo srvr | nc %2$s %3$d

                """,
                layout.connectString(),
                address.substring(0, address.lastIndexOf(':')),
                first.clientPort());
        ensemble.describe().forEach(line -> out.println("  " + line));
        out.printf(
                """

                The console is at %s
                The data is in %s%s. %sCtrl-C stops %s.

                """,
                layout.consoleUrl(first),
                layout.directory(),
                data == null ? " and will be deleted with " + them(layout) : "",
                layout.servers().size() == 1 ? "" : "Kill one to see another take over. ",
                them(layout));
        out.flush();
    }

    private static String them(EnsembleLayout layout) {
        return layout.servers().size() == 1 ? "it" : "them";
    }
}
