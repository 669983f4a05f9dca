package zabra.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import zabra.tools.connect.Credential;

/** The options that say who a command is. */
public final class AuthOptions {
    @Option(
            names = "--client-configuration",
            paramLabel = "FILE",
            description = "A file with properties of ZooKeeper's Java client, for TLS and logins.")
    private Path properties;

    @Option(
            names = "--auth",
            paramLabel = "SCHEME:SECRET",
            description =
                    "Who asks, as addauth of the shell: digest:super:PASSWORD. Other users of this"
                            + " machine can see it in the list of processes.")
    private final List<String> auth = new ArrayList<>();

    @Option(
            names = "--auth-file",
            paramLabel = "FILE",
            description = "The same from a file, with one SCHEME:SECRET on each line.")
    private Path authFile;

    /** The file of {@code --client-configuration}; null if there is none. */
    public Path properties() {
        return properties;
    }

    public List<Credential> credentials() throws IOException {
        List<Credential> all = new ArrayList<>();
        for (String text : auth) {
            all.add(Credential.parse(text));
        }
        for (String line : authFile == null ? List.<String>of() : Files.readAllLines(authFile)) {
            if (!line.isBlank()) {
                all.add(Credential.parse(line.strip()));
            }
        }
        return all;
    }
}
