package zabra.deploy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Answers every four-letter word in the same way. */
final class Answering implements AutoCloseable {
    private final ServerSocket socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    private final List<String> asked = new CopyOnWriteArrayList<>();

    Answering(String answer) throws IOException {
        Thread.ofVirtual().start(() -> serve(answer));
    }

    private void serve(String answer) {
        while (!socket.isClosed()) {
            try (Socket client = socket.accept()) {
                byte[] word = client.getInputStream().readNBytes(4);
                asked.add(new String(word, StandardCharsets.US_ASCII));
                client.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
            } catch (IOException _) {
                // Closed, by the test or by who asked.
            }
        }
    }

    int port() {
        return socket.getLocalPort();
    }

    /** The words, in the order in which they came. */
    List<String> asked() {
        return List.copyOf(asked);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
