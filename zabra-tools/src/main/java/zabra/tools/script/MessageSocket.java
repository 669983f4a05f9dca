package zabra.tools.script;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * One end of the socket between {@code zabra lock} and its {@link Watchdog}. One thread sends, and
 * another receives.
 */
record MessageSocket(int descriptor) {
    /** What a message says. The comments name its values. */
    enum Kind {
        /** To the watchdog: the program and its arguments. */
        WORDS,
        /**
         * To the watchdog: the session timeout, and the time for SIGKILL. The time is that of
         * {@link System#nanoTime}, whose clock all processes of a machine share.
         */
        DEADLINE,
        /** To the watchdog: the variables of the command. */
        START,
        /** To the watchdog, which then sends SIGTERM. */
        TERMINATE,
        READY,
        /** The number and the text of the error. */
        NOT_STARTED,
        /** The pid of the command. */
        STARTED,
        /** The command has ended, and other processes still run. */
        WAITING,
        /** A text. */
        WARNING,
        /** The exit code of the command. */
        EXITED,
        /** The exit code of the command, and a text about the processes that it has left. */
        KILLED,
        /** The deadline has come: a text about the result. */
        STOPPED,
        /** The other process has ended. */
        CLOSED
    }

    /** A value has one character for each byte, and no zero. */
    record Message(Kind kind, List<String> values) {
        static Message of(Kind kind, Object... values) {
            return new Message(kind, List.of(values).stream().map(String::valueOf).toList());
        }

        long number(int index) {
            return Long.parseLong(values.get(index));
        }
    }

    /** Does nothing if the other process has ended, because the receiver reports that. */
    void send(Message message) {
        StringBuilder text = new StringBuilder(message.kind().name());
        message.values().forEach(value -> text.append('\0').append(value));
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + text.length());
        frame.putInt(text.length()).put(text.toString().getBytes(ISO_8859_1));
        try {
            transfer("write", frame.array());
        } catch (EOFException ignored) {
            // See above.
        }
    }

    /** Passes on each message, and at last {@link Kind#CLOSED}. */
    void receive(Consumer<Message> receiver) {
        try {
            while (true) {
                int length = ByteBuffer.wrap(transfer("read", new byte[Integer.BYTES])).getInt();
                String text = new String(transfer("read", new byte[length]), ISO_8859_1);
                List<String> all = List.of(text.split("\0", -1));
                receiver.accept(
                        new Message(Kind.valueOf(all.getFirst()), all.subList(1, all.size())));
            }
        } catch (EOFException e) {
            receiver.accept(Message.of(Kind.CLOSED));
        }
    }

    private byte[] transfer(String function, byte[] bytes) throws EOFException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocateFrom(JAVA_BYTE, bytes);
            for (int done = 0; done < bytes.length; ) {
                int count =
                        Posix.call(
                                function, descriptor, buffer.address() + done, bytes.length - done);
                if (count <= 0) {
                    throw new EOFException();
                }
                done += count;
            }
            return buffer.toArray(JAVA_BYTE);
        }
    }
}
