package zabra.cli.launcher;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.BindException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.admin.findings.FindingKind;
import zabra.cli.terminal.Failure;
import zabra.network.client.ClientPortOptions;
import zabra.network.client.EventLoops;
import zabra.network.http.HttpBindException;
import zabra.network.quorum.QuorumBindException;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.LoadedConfig;
import zabra.server.config.ServerConfig;
import zabra.server.run.ServerExit;
import zabra.server.run.StartException;
import zabra.server.serving.start.NeededPort;
import zabra.server.telemetry.status.ServerVersion;
import zabra.storage.StorageException;

/**
 * Runs the server of this process, from its configuration to the exit code. It parses no options,
 * so that a start without any need not load the parser: see {@code Main#execute}.
 */
public final class ForegroundServer {
    private ForegroundServer() {}

    /**
     * Runs it until it ends, or the process does.
     *
     * @param file null to use only the overrides
     * @param overrides {@code KEY=VALUE} pairs that override the file
     * @param untilEof whether the end of standard input ends the process
     * @param problems also receives the reasons why it did not start
     * @return the exit code; if it did not start, the reason is in the log and in {@code err}
     */
    public static int run(
            Path file,
            List<String> overrides,
            boolean untilEof,
            PrintWriter err,
            List<String> problems) {
        Optional<String> missing = ServerJars.findMissing();
        if (missing.isPresent()) {
            // The log itself may lack its classes.
            err.println("zabra: " + missing.get());
            problems.add(missing.get());
            return ServerExit.FAILED.number();
        }
        RunningServer running = RunningServer.announced();
        disableNettyRecording();
        try {
            return run(running, file, overrides, untilEof, err, problems);
        } finally {
            running.forgetUnlessStarted();
        }
    }

    private static int run(
            RunningServer running,
            Path file,
            List<String> overrides,
            boolean untilEof,
            PrintWriter err,
            List<String> problems) {
        System.setProperty(LogConfigurator.OF_SERVER, "true");
        LoadedConfig loaded = read(ConfigReader.ofThisProcess(), file, overrides, err, problems);
        if (loaded == null) {
            settleLog(file);
            problems.forEach(LoggerFactory.getLogger(LogConfigurator.START_LOGGER)::error);
            return ServerExit.INVALID.number();
        }
        if (untilEof) {
            Thread watch = new Thread(ForegroundServer::exitAtEof, "standard input");
            watch.setDaemon(true);
            watch.start();
        }
        // LogConfigurator reads it when something is logged first.
        loaded.config()
                .ensemble()
                .ifPresent(member -> System.setProperty("zabra.myid", Long.toString(member.sid())));
        settleLog(file);
        return serve(running, loaded.config(), err, problems);
    }

    /**
     * Netty would load the flight recorder's classes to offer events about its buffers, which slows
     * the start. Recordings of the server work without them.
     */
    private static void disableNettyRecording() {
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
    }

    private static void settleLog(Path file) {
        LogSettings.settle(file)
                .ifPresent(problem ->
                        LoggerFactory.getLogger(ForegroundServer.class)
                                .warn("{}. Using the default log settings", problem));
    }

    /**
     * Reads the configuration; if it is invalid, prints the errors and returns null.
     *
     * @param problems also receives the errors
     */
    public static LoadedConfig read(
            ConfigReader reader,
            Path file,
            List<String> overrides,
            PrintWriter err,
            List<String> problems) {
        try {
            return reader.read(file, overrides);
        } catch (ConfigException e) {
            err.println("Invalid config, exiting abnormally");
            e.problems().forEach(problem -> err.println("  " + problem));
            problems.addAll(e.problems());
            return null;
        }
    }

    /** The shutdown hook closes the server, and sets the exit code. */
    private static void exitAtEof() {
        try {
            while (System.in.read() >= 0) {
                // The input is discarded.
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(ForegroundServer.class).debug("Standard input broke", e);
        }
        System.exit(ServerExit.STOPPED.number());
    }

    private static int serve(
            RunningServer running, ServerConfig config, PrintWriter err, List<String> problems) {
        Logger log = LoggerFactory.getLogger(ForegroundServer.class);
        log.info("Zabra {}", ServerVersion.CURRENT.asReference());
        DnsCache.setUpForServer();
        EventLoops.disableLeakDetection();
        try {
            config.dirs().create();
            return running.run(config);
        } catch (StartException e) {
            return failed(err, problems, e.getMessage(), e.exit());
        } catch (QuorumBindException e) {
            return failed(err, problems, e.getMessage(), ServerExit.QUORUM_PORT);
        } catch (HttpBindException e) {
            return failed(err, problems, e.getMessage(), ServerExit.PAGES_PORT);
        } catch (BindException e) {
            return failed(
                    err,
                    problems,
                    bindFailure(config.clientPort(), e.getMessage()),
                    ServerExit.FAILED);
        } catch (StorageException e) {
            log.debug("The files cannot be used", e);
            return failed(err, problems, e.getMessage(), ServerExit.FAILED);
        } catch (IOException e) {
            log.debug("The files cannot be read or written", e);
            return failed(err, problems, Failure.text(e), ServerExit.FAILED);
        } catch (RuntimeException e) {
            log.error("Unexpected exception, exiting abnormally", e);
            return failed(err, problems, "a bug, see its stack trace: " + e, ServerExit.FAILED);
        }
    }

    public static String bindFailure(ClientPortOptions port, String reason) {
        InetAddress host = port.address().getAddress();
        boolean mayBeForeign =
                host != null && !host.isAnyLocalAddress() && !host.isLoopbackAddress();
        String failure =
                "client port "
                        + (port.host().isEmpty() ? "" : port.host() + ":")
                        + port.port()
                        + ": "
                        + reason;
        if (NeededPort.isForbidden(failure)) {
            return failure + ". " + NeededPort.IF_FORBIDDEN;
        }
        return failure
                + " (ss -ltnp \"sport = :"
                + port.port()
                + "\" names the process). "
                + FindingKind.PORT_TAKEN.advice().replaceFirst("\\.$", "")
                + (mayBeForeign
                        ? ". Also check that " + port.host() + " is an address of this machine"
                        : "");
    }

    private static int failed(
            PrintWriter err, List<String> problems, String message, ServerExit exit) {
        LoggerFactory.getLogger(LogConfigurator.START_LOGGER).error(message);
        err.println("zabra: " + message);
        problems.add(message);
        return exit.number();
    }
}
