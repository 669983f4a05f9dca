package zabra.cli.launcher;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.server.config.ConfigReader;
import zabra.server.config.LoadedConfig;
import zabra.server.run.ServerExit;
import zabra.server.serving.start.JvmFiles;
import zabra.storage.FailureText;
import zabra.storage.StorageException;

/**
 * The main class with which {@code zkServer.sh restart} tries the next process, while the old
 * server still runs. It reads the jars, the files of the JVM's flags, and the configuration with
 * its directories. It leaves the rest to {@code zabra check}, because a restart must not wait for
 * the data or a KDC.
 */
public final class NextProcessTrial {
    private NextProcessTrial() {}

    /**
     * @param args those of the server: {@code server} and its zoo.cfg. Without the file, the trial
     *     leaves out the configuration
     */
    public static void main(String[] args) {
        PrintWriter err = new PrintWriter(System.err, true, Charset.defaultCharset());
        Optional<String> problem = ServerJars.findDamaged().or(NextProcessTrial::flagProblem);
        problem.ifPresent(text -> err.println("zabra: " + text));
        boolean starts =
                problem.isEmpty()
                        && (args.length < 2
                                || reads(Path.of(HiddenArguments.restore(args)[1]), err));
        System.exit(starts ? 0 : ServerExit.INVALID.number());
    }

    private static Optional<String> flagProblem() {
        return JvmFiles.ofCheck(System.getenv()).stream().map(JvmFiles.Problem::text).findFirst();
    }

    private static boolean reads(Path file, PrintWriter err) {
        ConfigReader reader = ConfigReader.ofThisProcess();
        LoadedConfig loaded =
                ForegroundServer.read(reader, file, List.of(), err, new ArrayList<>());
        if (loaded == null) {
            return false;
        }
        try {
            loaded.config().dirs().verify();
            return true;
        } catch (IOException | StorageException e) {
            err.println("zabra: " + FailureText.of(e));
            return false;
        }
    }
}
