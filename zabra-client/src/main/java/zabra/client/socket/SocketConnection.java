package zabra.client.socket;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import zabra.client.session.Driver;
import zabra.protocol.JuteWriter;

/**
 * A blocking socket with a thread that reads and a thread that writes. The session sets the
 * timeouts, by closing it.
 */
final class SocketConnection implements Driver.Channel {
    private static final int READ_BYTES = 64 << 10;
    private static final int KEPT_BYTES_MAX = 1 << 20;

    private final SocketDriver driver;
    private final Driver.Receiver receiver;
    private volatile boolean closed;

    // The monitor guards these. The thread that sets "writing" owns "spare".
    private @Nullable Socket socket;
    private @Nullable OutputStream out;
    private JuteWriter queued = new JuteWriter();
    private JuteWriter spare = new JuteWriter();
    private boolean writing;

    /** Whether writing the queued bytes may block, so that only the writer thread may do it. */
    private boolean forWriter;

    SocketConnection(SocketDriver driver, Driver.Receiver receiver) {
        this.driver = driver;
        this.receiver = receiver;
    }

    /** Connects, and reads until the connection ends. */
    void run(Callable<Socket> sockets, InetSocketAddress server) {
        try {
            Socket opened = sockets.call();
            if (!adopt(opened)) {
                opened.close();
                return;
            }
            opened.setTcpNoDelay(true);
            opened.connect(server);
            read(opened, server);
        } catch (Exception e) {
            tell(() -> receiver.onConnectFailed(reason(e)));
        }
    }

    private synchronized boolean adopt(Socket opened) {
        socket = opened;
        return !closed;
    }

    private void read(Socket opened, InetSocketAddress server) {
        try {
            TlsHandshake.run(opened, server);
            synchronized (this) {
                out = opened.getOutputStream();
            }
            new ClientThread(ClientThread.Role.WRITER, this::runWriter).start();
            InputStream in = opened.getInputStream();
            byte[] buffer = new byte[READ_BYTES];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                int length = count;
                tell(() -> receiver.onBytes(buffer, length));
            }
            tell(() -> receiver.onClosed(null));
        } catch (IOException e) {
            tell(() -> receiver.onClosed(reason(e)));
        }
    }

    private void tell(Runnable call) {
        driver.execute(() -> {
            if (!closed) {
                call.run();
            }
        });
    }

    private static String reason(Exception e) {
        return Objects.requireNonNullElse(e.getMessage(), e.toString());
    }

    @Override
    public synchronized void send(byte[] bytes, int length, boolean idle) {
        queued.writeBytes(bytes, 0, length);
        if (forWriter) {
            return;
        }
        if (idle && !writing && out != null) {
            driver.flushAfterTask(this);
        } else {
            forWriter = true;
            notifyAll();
        }
    }

    /** Writes a few bytes on the calling thread. */
    void flush() {
        synchronized (this) {
            if (forWriter || writing || queued.position() == 0) {
                return;
            }
            takeQueued();
        }
        write();
    }

    private void runWriter() {
        try {
            while (awaitQueued()) {
                write();
            }
        } catch (InterruptedException e) {
            tell(() -> receiver.onClosed("the writing thread was interrupted"));
        }
    }

    private synchronized boolean awaitQueued() throws InterruptedException {
        while (!closed && (writing || !forWriter)) {
            wait();
        }
        if (closed) {
            return false;
        }
        takeQueued();
        return true;
    }

    private void takeQueued() {
        JuteWriter full = queued;
        queued = spare;
        spare = full;
        writing = true;
        forWriter = false;
    }

    private void write() {
        try {
            Objects.requireNonNull(out).write(spare.array(), 0, spare.position());
        } catch (IOException e) {
            // The reader reports the failure, after the replies that have already arrived.
            // "writing" stays set, so that no bytes follow the gap.
            return;
        }
        spare.clearAndShrink(KEPT_BYTES_MAX);
        synchronized (this) {
            writing = false;
            if (forWriter) {
                notifyAll();
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
        Socket open = socket;
        boolean reset = writing;
        if (open != null) {
            driver.background(() -> close(open, reset));
        }
    }

    /** An orderly close of a TLS socket would wait for a blocked write, so that needs a reset. */
    private static void close(Socket open, boolean reset) {
        try (open) {
            if (reset) {
                open.setSoLinger(true, 0);
            }
        } catch (IOException e) {
            // The connection has already failed.
        }
    }
}
