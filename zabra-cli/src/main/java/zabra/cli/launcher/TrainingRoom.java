package zabra.cli.launcher;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.storage.Processes;

/** Says why a training must not run beside this server. Each result is such a reason, or empty. */
final class TrainingRoom {
    /** Four times what the training takes. */
    private static final long NEEDED_KIB = 2L << 20;

    /** Ten times what the training and the cache take. */
    private static final long NEEDED_DISK_BYTES = 1L << 30;

    /** The training gets none of this server's flags, so it uses the JVM's default. */
    private static final Path TEMPORARY = Path.of("/tmp");

    private static final int GROUP_WRITES = 0b000_010_000;
    private static final int OTHERS_WRITE = 0b000_000_010;
    private static final int STICKY = 0b1_000_000_000;

    private TrainingRoom() {}

    static Optional<String> ofThisMachine(Path directory) throws IOException {
        if (!System.getenv().getOrDefault("ZABRA_NO_AOT", "").isEmpty()) {
            return Optional.of("ZABRA_NO_AOT is set");
        }
        String meminfo = Processes.ofMachine("meminfo");
        String cpuinfo = Processes.ofMachine("cpuinfo");
        if (meminfo.isEmpty()
                || cpuinfo.isEmpty()
                || ManagementFactory.getRuntimeMXBean()
                        .getInputArguments()
                        .contains("-XX:-UseContainerSupport")) {
            return Optional.of("the server does not know how much memory it may use");
        }
        long totalBytes =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                        .getTotalMemorySize();

        return memory(meminfo, totalBytes)
                .or(() -> cores(cpuinfo, Runtime.getRuntime().availableProcessors()))
                .or(() -> disks(directory, disk -> disk.toFile().getUsableSpace()));
    }

    /**
     * Under the memory limit of a container or service, the training could get the server killed.
     *
     * @param totalBytes what the JVM sees: less than the machine has if there is such a limit
     */
    static Optional<String> memory(String meminfo, long totalBytes) {
        if (totalBytes / 1024 < kib(meminfo, "MemTotal")) {
            return Optional.of("the server has a memory limit");
        }
        return kib(meminfo, "MemAvailable") < NEEDED_KIB
                ? Optional.of("less than 2 GB of memory is free")
                : Optional.empty();
    }

    /**
     * Under a CPU quota, the training would get the server throttled in spite of its low priority.
     */
    static Optional<String> cores(String cpuinfo, int availableCores) {
        return availableCores < cpuinfo.lines().filter(line -> line.startsWith("processor")).count()
                ? Optional.of("the server has a CPU limit")
                : Optional.empty();
    }

    /** The server's own data may be on one of these disks. The directory need not exist yet. */
    static Optional<String> disks(Path directory, ToLongFunction<Path> freeBytes) {
        Path existing = directory;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return List.of(TEMPORARY, existing).stream()
                .filter(disk -> freeBytes.applyAsLong(disk) < NEEDED_DISK_BYTES)
                .findFirst()
                .map(disk -> "less than 1 GB is free in " + disk);
    }

    /** Creates the directory. A cache is code, so no other user may be able to replace it. */
    static Optional<String> privateDirectory(Path directory) throws IOException {
        Files.createDirectories(
                directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path real = directory.toRealPath();
        Path probe = Files.createTempFile(real, ".owner", "");
        Object user = Files.getAttribute(probe, "unix:uid");
        Files.delete(probe);
        for (Path each = real; each != null; each = each.getParent()) {
            Object owner = Files.getAttribute(each, "unix:uid");
            int mode = (Integer) Files.getAttribute(each, "unix:mode");
            boolean safe =
                    each.equals(real)
                            ? owner.equals(user) && (mode & (GROUP_WRITES | OTHERS_WRITE)) == 0
                            : (owner.equals(user) || owner.equals(0))
                                    && (mode & (OTHERS_WRITE | STICKY)) != OTHERS_WRITE;
            if (!safe) {
                return Optional.of("another user can write to " + each);
            }
        }
        return Optional.empty();
    }

    private static long kib(String meminfo, String name) {
        Matcher line = Pattern.compile(name + ": *(\\d+) kB").matcher(meminfo);
        return line.find() ? Long.parseLong(line.group(1)) : 0;
    }
}
