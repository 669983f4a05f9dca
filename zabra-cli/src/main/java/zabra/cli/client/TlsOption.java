package zabra.cli.client;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;
import zabra.tools.connect.ClientSettings;

/** The option {@code --tls}. Its files have the names that a Kubernetes secret uses. */
public final class TlsOption {
    @Option(
            names = "--tls",
            paramLabel = "DIRECTORY",
            defaultValue = "${env:ZABRA_TLS}",
            description =
                    "Speaks TLS, with tls.crt, tls.key and ca.crt of this directory (ZABRA_TLS).")
    private Path directory;

    /** The settings of this option, of a properties file (or null), and of the JVM's flags. */
    public ClientSettings settings(Path properties) throws IOException {
        return ClientSettings.read(directory, properties);
    }
}
