package zabra.testkit;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A local port that passes connections on to a server. It stays open while that server restarts, so
 * nobody else can take it. Thread-safe.
 */
@SuppressWarnings("AddressSelection") // The host is a literal address.
final class Relay implements AutoCloseable {
    static final String HOST = "127.0.0.1";
    private static final int BACKLOG = 1024;

    /**
     * Copies the bytes of one connection. It may look at them, and end the connection by returning.
     */
    interface Filter {
        default void toServer(DataInputStream in, OutputStream out) throws IOException {
            in.transferTo(out);
        }

        default void toClient(DataInputStream in, OutputStream out) throws IOException {
            in.transferTo(out);
        }
    }

    private final ServerSocket listener = listen();
    private final Supplier<Filter> filters;
    private final Set<Socket> sockets = new HashSet<>();
    private int target;
    private boolean frozen;

    Relay(Supplier<Filter> filters) throws IOException {
        this.filters = filters;
        spawn(this::accept);
    }

    /** Listens on a port that the system chooses. */
    static ServerSocket listen() throws IOException {
        return new ServerSocket(0, BACKLOG, InetAddress.getByName(HOST));
    }

    int port() {
        return listener.getLocalPort();
    }

    /**
     * Sets the server's port. With 0, all connections close, also later ones. While frozen, nothing
     * passes, not even a close.
     */
    synchronized void configure(int port, boolean freeze) {
        if (port != target) {
            List.copyOf(sockets).forEach(this::discard);
        }
        target = port;
        frozen = freeze && port != 0;
        notifyAll();
    }

    private static void spawn(Runnable task) {
        Thread thread = new Thread(task, "zabra-testkit-relay");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                spawn(() -> serve(client));
            }
        } catch (IOException e) {
            // The relay is closed.
        }
    }

    private void serve(Socket client) {
        Socket server = new Socket();
        try {
            int port = register(client, server);
            if (port != 0) {
                server.connect(new InetSocketAddress(HOST, port));
                Filter filter = filters.get();
                spawn(() -> forward(filter, client, server));
                filter.toClient(input(server), output(client));
            }
        } catch (IOException e) {
            // The other side learns of it from the close.
        } finally {
            awaitThaw();
            discard(client);
            discard(server);
        }
    }

    /** Closes only one direction, because the answer to a four-letter word may still come. */
    private void forward(Filter filter, Socket client, Socket server) {
        try {
            filter.toServer(input(client), output(server));
            awaitThaw();
            server.shutdownOutput();
        } catch (IOException e) {
            awaitThaw();
            discard(server);
        }
    }

    private static DataInputStream input(Socket socket) throws IOException {
        return new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    private OutputStream output(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        return new FilterOutputStream(socket.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                awaitThaw();
                out.write(bytes, offset, length);
            }
        };
    }

    private synchronized int register(Socket client, Socket server) {
        sockets.add(client);
        sockets.add(server);
        awaitThaw();
        return target;
    }

    private synchronized void awaitThaw() {
        try {
            while (frozen) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void discard(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // It has already failed.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        configure(0, false);
    }
}
