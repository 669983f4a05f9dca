package zabra.interop.aging;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.interop.ensemble.Member;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;

/** Measures a JVM from the outside, with {@code jcmd} and Linux's {@code /proc}. */
final class Sampler {
    static final int HEAP_MIB = 256;

    /** The whole heap is resident from the start, so the rest of the process is native memory. */
    static final List<String> JVM_FLAGS =
            List.of(
                    "-Xms" + HEAP_MIB + "m",
                    "-XX:+AlwaysPreTouch",
                    "-XX:+UseSerialGC",
                    "-XX:MarkSweepDeadRatio=0");

    private static final Pattern LIVE_BYTES = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
    private static final Pattern CODE_KIB = Pattern.compile("CodeCache:.* max_used=(\\d+)Kb");
    private static final Pattern RESIDENT_KIB = Pattern.compile("RssAnon:\\s+(\\d+)");
    private static final Pattern THREADS = Pattern.compile("Threads:\\s+(\\d+)");
    private static final int WRITES = 15;
    private static final long SESSION_FILE_BYTES = 8 << 20;

    private Sampler() {}

    /**
     * @param histogram gets the live objects by class
     */
    static Map<Quantity, Long> ofProcess(long pid, Path histogram)
            throws IOException, InterruptedException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        new ProcessBuilder(
                        jcmd.toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-J-XX:+UseSerialGC",
                        Long.toString(pid),
                        "GC.class_histogram\nCompiler.codecache\nSystem.trim_native_heap")
                .redirectErrorStream(true)
                .redirectOutput(histogram.toFile())
                .start()
                .waitFor();
        Path process = Path.of("/proc", Long.toString(pid));
        Path status = process.resolve("status");
        Map<Quantity, Long> sample = new EnumMap<>(Quantity.class);
        sample.put(Quantity.HEAP, number(LIVE_BYTES, histogram) / 1024);
        // Rare code is compiled late, and the JVM bounds the compiled code itself.
        long outsideHeap = number(RESIDENT_KIB, status) - HEAP_MIB * 1024L;
        sample.put(Quantity.NATIVE, outsideHeap - number(CODE_KIB, histogram));
        sample.put(Quantity.THREADS, number(THREADS, status));
        sample.put(Quantity.OPEN_FILES, (long) process.resolve("fd").toFile().list().length);
        return sample;
    }

    static Map<Quantity, Long> ofServer(Member server, Path histogram)
            throws IOException, InterruptedException {
        long latency = latencyMicros(server.port());
        Map<Quantity, Long> sample = ofProcess(server.pid(), histogram);
        List<File> files = filesBelow(server.data().toFile());
        sample.put(Quantity.FILES, (long) files.size());
        sample.put(Quantity.DISK, files.stream().mapToLong(Sampler::judgedBytes).sum() / 1024);
        sample.put(Quantity.LATENCY, latency);
        return sample;
    }

    /** The two files of sessions need most of an hour to fill, so only their excess counts. */
    private static long judgedBytes(File file) {
        long bound = file.getName().startsWith("sessions.") ? SESSION_FILE_BYTES : 0;
        return Math.max(0, file.length() - bound);
    }

    /** Unlike {@link Files#walk}, this does not fail if a purge deletes a file meanwhile. */
    static List<File> filesBelow(File file) {
        File[] children = file.listFiles();
        return children == null
                ? List.of(file)
                : Arrays.stream(children).flatMap(child -> filesBelow(child).stream()).toList();
    }

    private static long number(Pattern pattern, Path file) throws IOException {
        Matcher found = pattern.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        if (!found.find()) {
            throw new IOException(file + " has no line that matches " + pattern);
        }
        return Long.parseLong(found.group(1));
    }

    private static long latencyMicros(int port) throws IOException {
        long[] micros = new long[WRITES];
        try (RawClient client = RawClient.connect(port, Visitors.SESSION_MILLIS)) {
            for (int i = 0; i < WRITES; i++) {
                long start = System.nanoTime();
                client.succeed(Request.setData(Visitors.ROOT, new byte[100], -1));
                micros[i] = (System.nanoTime() - start) / 1000;
            }
            client.closeSession();
        }
        Arrays.sort(micros);
        return micros[WRITES / 2];
    }
}
