package zabra.client;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.protocol.WatcherEvent;

/** A server that says what a test wants, on a port of the loopback interface. */
final class FakeServer implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 20;

    /** The word that asks whether a server takes writes, as the length of a frame. */
    private static final int ISRO = 0x6973726f;

    /** What a request is answered with. */
    interface Script {
        void answer(Question question) throws IOException;
    }

    /** A request, and the way back. */
    record Question(OpCode op, int xid, JuteReader body, Line line) {
        /** Answers with a zxid that is the xid, or 0 for those below 1. */
        void reply(int error, Consumer<JuteWriter> record) throws IOException {
            line.send(out -> {
                new ReplyHeader(xid, Math.max(0, xid), error).write(out);
                record.accept(out);
            });
        }
    }

    /** One connection. */
    record Line(Socket socket) {
        synchronized void send(Consumer<JuteWriter> record) throws IOException {
            JuteWriter out = new JuteWriter();
            int mark = out.beginFrame();
            record.accept(out);
            out.endFrame(mark);
            socket.getOutputStream().write(out.array(), 0, out.position());
        }

        void tell(WatchEvent.Type type, String path) throws IOException {
            send(out -> {
                new ReplyHeader(ReplyHeader.NOTIFICATION_XID, 7, 0).write(out);
                WatcherEvent.write(out, type.code(), WatcherEvent.SYNC_CONNECTED, path);
            });
        }

        void cut() throws IOException {
            socket.close();
        }
    }

    private final ServerSocket port;
    private final Script script;
    private final List<Line> lines = new CopyOnWriteArrayList<>();
    private final BlockingQueue<ConnectRequest> greetings = new LinkedBlockingQueue<>();
    private volatile ConnectResponse next;
    private volatile boolean mute;

    FakeServer(Script script) throws IOException {
        this.script = script;
        port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        accept(3_000, 77);
        Thread.ofVirtual().start(this::run);
    }

    /** What the next clients get. */
    void accept(int timeoutMillis, long session) {
        next = new ConnectResponse(0, timeoutMillis, session, new byte[16], true, false);
    }

    /** The next clients get a server without quorum. */
    void acceptReadOnly() {
        next = new ConnectResponse(0, 3_000, 77, new byte[16], true, true);
    }

    /** The next clients are told that their session is gone. */
    void refuse() {
        next = ConnectResponse.refused(true);
    }

    /** From now on nothing is answered. */
    void fallSilent() {
        mute = true;
    }

    String address() {
        return "127.0.0.1:" + port.getLocalPort();
    }

    /** The next client's first words. */
    ConnectRequest greeting() throws InterruptedException {
        ConnectRequest greeting = greetings.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (greeting == null) {
            throw new AssertionError("no client came");
        }
        return greeting;
    }

    /** The connection of who came last. */
    Line line() {
        return lines.getLast();
    }

    private void run() {
        try {
            while (true) {
                Socket socket = port.accept();
                Thread.ofVirtual().start(() -> serve(new Line(socket)));
            }
        } catch (IOException e) {
            // The test is over.
        }
    }

    private void serve(Line line) {
        try (Socket socket = line.socket()) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int first = in.readInt();
            if (first == ISRO) {
                socket.getOutputStream()
                        .write((next.readOnly() ? "ro" : "rw").getBytes(StandardCharsets.US_ASCII));
                return;
            }
            ConnectRequest greeting = ConnectRequest.read(frame(in, first));
            lines.add(line);
            line.send(next::write);
            greetings.add(greeting);
            while (true) {
                JuteReader frame = frame(in, in.readInt());
                RequestHeader header = RequestHeader.read(frame);
                Question question =
                        new Question(OpCode.of(header.type()), header.xid(), frame, line);
                if (mute) {
                    continue;
                }
                if (question.op() == OpCode.PING || question.op() == OpCode.CLOSE_SESSION) {
                    question.reply(0, _ -> {});
                } else {
                    script.answer(question);
                }
            }
        } catch (IOException e) {
            // The client has gone, or the test cut it off.
        }
    }

    private static JuteReader frame(DataInputStream in, int length) throws IOException {
        byte[] frame = new byte[length];
        in.readFully(frame);
        return new JuteReader(frame);
    }

    @Override
    public void close() throws IOException {
        port.close();
        for (Line line : lines) {
            line.cut();
        }
    }
}
