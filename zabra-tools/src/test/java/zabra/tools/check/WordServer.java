package zabra.tools.check;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Answers four-letter words as a test says, and refuses sessions. */
public final class WordServer implements AutoCloseable {
    private static final int WORD = 4;

    private final Map<String, String> probe = new ConcurrentHashMap<>();
    private final ServerSocket socket;

    public WordServer() throws IOException {
        socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::serve);
    }

    /** From now on the answer to this word; every other one is not allowed. */
    public WordServer says(String word, String answer) {
        probe.put(word, answer);
        return this;
    }

    /** The usual answers of a member of an ensemble of three. */
    public WordServer is(int sid, String version, String mode, long zxid) {
        return says(
                        "srvr",
                        "Zookeeper version: %s, built on 2026-02-11 20:18 UTC\nZxid: 0x%x\nMode: %s\n"
                                .formatted(version, zxid, mode))
                .says(
                        "conf",
                        """
                        clientPort=2181
                        serverId=%d
                        membership:\s
                        server.1=a:1:2:participant
                        server.2=b:1:2:participant
                        server.3=c:1:2:participant
                        version=0\
                        """
                                .formatted(sid));
    }

    public String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    private void serve() {
        while (!socket.isClosed()) {
            try (Socket client = socket.accept()) {
                String word =
                        new String(
                                client.getInputStream().readNBytes(WORD),
                                StandardCharsets.ISO_8859_1);
                if (!word.isEmpty() && word.charAt(0) > ' ') {
                    String refused = word + " is not executed because it is not in the whitelist.";
                    client.getOutputStream()
                            .write(
                                    probe.getOrDefault(word, refused)
                                            .getBytes(StandardCharsets.UTF_8));
                }
            } catch (IOException e) {
                // The client went away, or the test ended.
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
