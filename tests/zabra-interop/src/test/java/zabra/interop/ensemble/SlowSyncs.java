package zabra.interop.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/** Slow disks by {@code bench/slow-sync.c}. They need Linux and {@code cc}, but no privilege. */
public final class SlowSyncs {
    private SlowSyncs() {}

    /** Returns the library that a server must load with {@code LD_PRELOAD}. */
    public static Path compile(Path directory) throws IOException {
        Path library = Files.createDirectories(directory).resolve("slow-sync");
        String source = "../../bench/slow-sync.c";
        Namespaces.run(List.of("cc", "-o", library.toString(), source, "-shared", "-fPIC"));
        return library;
    }

    /** As {@link Ensemble#startDirect}, and each sync of each server has this delay. */
    static Ensemble start(
            Path directory,
            List<ServerKind> kinds,
            IntFunction<ServerOptions> options,
            Duration delay)
            throws IOException {
        Path library = compile(directory);
        Network network = RelayedNetwork.direct(kinds.size());
        Ensemble ensemble = Ensemble.prepare(directory, kinds, options, List.of(), network);
        for (Member member : ensemble.members()) {
            member.startBy(List.of("env", "LD_PRELOAD=" + library));
        }
        delay(ensemble.members(), delay);
        return Ensemble.begin(ensemble);
    }

    /** From now on, each sync of these servers has this delay, in whole milliseconds. */
    static void delay(List<Member> members, Duration delay) {
        try {
            for (Member member : members) {
                Files.write(
                        member.directory().resolve("sync-delay"), new byte[(int) delay.toMillis()]);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
