package zabra.interop.baddays;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import zabra.interop.ensemble.Member;

/** Harms to the disk and the processor of one server. */
final class MachineHarms {
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    private static final String SYNC_DELAY = "sync-delay";

    /** Of each 100 ms. */
    private static final int CPU_MICROS = 2000;

    /** The exit code of {@code timeout} if the time ran out. */
    private static final int TIMED_OUT = 124;

    private MachineHarms() {}

    /** For this time, each sync has this delay. */
    static void delaySyncs(Site site, Member victim, Duration delay, Duration time)
            throws Exception {
        long start = System.nanoTime();
        beginDelay(site, victim, delay);
        Time.pass(time.minusNanos(System.nanoTime() - start));
        endDelay(victim);
    }

    /** See {@code bench/slow-sync.c}. */
    static void beginDelay(Site site, Member victim, Duration delay) throws Exception {
        String library = site.supplies().slowSync().toString();
        Harm.verify(
                Files.readString(proc(victim, "maps")).contains(library),
                "the server has loaded " + library);
        Files.write(victim.directory().resolve(SYNC_DELAY), new byte[(int) delay.toMillis()]);
        Process probe =
                new ProcessBuilder(
                                "timeout",
                                "0.3",
                                "env",
                                "LD_PRELOAD=" + library,
                                "sync",
                                "data/myid")
                        .directory(victim.directory().toFile())
                        .start();
        Harm.verify(probe.waitFor() == TIMED_OUT, "a sync in the server's directory waits");
    }

    static void endDelay(Member victim) throws IOException {
        Files.delete(victim.directory().resolve(SYNC_DELAY));
    }

    static void fillDisk(Site site, Member victim) throws Exception {
        site.volume(victim).fill();
        Time.pass(Harm.LONG);
        site.volume(victim).free();
    }

    static void pause(Member victim, Duration time) throws Exception {
        victim.freeze();
        Time.pass(time);
        Harm.verify(
                Files.readString(proc(victim, "status")).contains("T (stopped)"),
                "the process is stopped");
        victim.thaw();
    }

    /** Moves the server into a control group with a quota, and back. */
    static void limitCpu(Member victim) throws Exception {
        boolean version1 = Files.isDirectory(CGROUPS.resolve("cpu"));
        Path root = version1 ? CGROUPS.resolve("cpu") : CGROUPS;
        Path before = Path.of(root + cgroup(victim, version1));
        // In version 2, a group that has processes cannot limit groups below it.
        Path group =
                Files.createDirectory((version1 ? before : root).resolve("zabra-" + victim.pid()));
        String pid = Long.toString(victim.pid());
        try {
            Files.writeString(
                    group.resolve(version1 ? "cpu.cfs_quota_us" : "cpu.max"),
                    Integer.toString(CPU_MICROS));
            Files.writeString(group.resolve("cgroup.procs"), pid);
            Harm.verify(
                    Files.readAllLines(group.resolve("cgroup.procs")).contains(pid),
                    "the process is in " + group);
            Time.pass(Harm.LONG);
            Harm.verify(
                    !Files.readAllLines(group.resolve("cpu.stat")).contains("nr_periods 0"),
                    "the kernel applies the quota");
        } finally {
            if (victim.isAlive()) {
                Files.writeString(before.resolve("cgroup.procs"), pid);
            }
            Files.delete(group);
        }
    }

    private static String cgroup(Member victim, boolean version1) throws IOException {
        return Files.readAllLines(proc(victim, "cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> List.of(fields[1].split(",", -1)).contains(version1 ? "cpu" : ""))
                .findFirst()
                .orElseThrow()[2];
    }

    private static Path proc(Member member, String file) {
        return Path.of("/proc", Long.toString(member.pid()), file);
    }
}
