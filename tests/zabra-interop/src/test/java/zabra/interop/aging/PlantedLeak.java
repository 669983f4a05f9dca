package zabra.interop.aging;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import zabra.interop.server.FourLetterWord;

/** A Java agent that keeps some bytes in a server's heap for each session of the ensemble. */
public final class PlantedLeak {
    private final int port;
    private final int bytesPerSession;
    private final List<byte[]> kept = new ArrayList<>();
    private long sessions;

    private PlantedLeak(int port, int bytesPerSession) {
        this.port = port;
        this.bytesPerSession = bytesPerSession;
    }

    /** Writes the agent's jar, and returns the JVM flag. The agent asks these client ports. */
    static String flag(Path jar, List<Integer> ports, int bytesPerSession) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", PlantedLeak.class.getName());
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            for (Class<?> type : List.of(PlantedLeak.class, FourLetterWord.class)) {
                String name = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(name));
                try (InputStream in = type.getResourceAsStream("/" + name)) {
                    in.transferTo(out);
                }
            }
        }
        return "-javaagent:"
                + jar
                + "="
                + bytesPerSession
                + ports.stream().map(port -> "," + port).collect(Collectors.joining());
    }

    public static void premain(String arguments) {
        String[] numbers = arguments.split(",", -1);
        ScheduledExecutorService timer =
                Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
        for (int i = 1; i < numbers.length; i++) {
            PlantedLeak leak =
                    new PlantedLeak(Integer.parseInt(numbers[i]), Integer.parseInt(numbers[0]));
            timer.scheduleWithFixedDelay(leak::grow, 2, 4, TimeUnit.SECONDS);
        }
    }

    private void grow() {
        try {
            String count = FourLetterWord.monitor(port).get("connection_request_count");
            long now = count == null ? sessions : Long.parseLong(count);
            kept.add(new byte[Math.toIntExact((now - sessions) * bytesPerSession)]);
            sessions = now;
        } catch (IOException e) {
            // The server does not answer now. The next call catches up.
        }
    }
}
