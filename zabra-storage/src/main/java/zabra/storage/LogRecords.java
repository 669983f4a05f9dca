package zabra.storage;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.Adler32;

/**
 * Every record of a log file in order, also one whose checksum is wrong: for tools that show a log,
 * or write a better copy of it. Recovery reads by {@link TxnLogReader}, which hands out no such
 * record. One thread, one use.
 */
public final class LogRecords implements Closeable {
    private final InputStream source;
    private final DataInputStream in;
    private final String file;
    private final long size;
    private final int version;
    private final long writer;
    private final Adler32 adler = new Adler32();

    private long next = LogFormat.HEADER_LENGTH;
    private long position;
    private long checksum;
    private byte[] payload = new byte[0];

    /**
     * Reads the header.
     *
     * @param source the file from its first byte on, buffered
     * @param file its name, for messages
     * @param size its length in bytes
     * @throws StorageException where it is no log
     */
    public LogRecords(InputStream source, String file, long size) throws IOException {
        this.source = source;
        this.file = file;
        this.size = size;
        in = new DataInputStream(source);
        if (size < LogFormat.HEADER_LENGTH || in.readInt() != LogFormat.MAGIC) {
            throw new StorageException(file + " is no transaction log: its first bytes differ");
        }
        version = in.readInt();
        writer = in.readLong();
    }

    /** Of the format. */
    public int version() {
        return version;
    }

    /** Who wrote it: 0 for the reference (docs/internals/storage.md). */
    public long writer() {
        return writer;
    }

    /**
     * Moves to the next record; false at the end of the data.
     *
     * @throws StorageException where what stands there is no record
     */
    public boolean next() throws IOException {
        if (size - next < LogFormat.PREFIX_LENGTH) {
            return false;
        }
        checksum = in.readLong();
        int length = in.readInt();
        // A record that the end of the file cuts short was never finished.
        if (length == 0 || length > size - next - LogFormat.FRAME_LENGTH) {
            return false;
        }
        if (length < LogFormat.PAYLOAD_MIN) {
            throw broken("a record of " + length + " bytes");
        }
        payload = in.readNBytes(length);
        if (in.readByte() != LogFormat.END_OF_RECORD) {
            throw broken("a record without its end");
        }
        position = next;
        next += length + LogFormat.FRAME_LENGTH;
        return true;
    }

    /**
     * Fails if {@link #next} has returned false because of damage, such as a wrong length.
     *
     * @param disk and {@code name} are the file that this object reads
     */
    public void checkEnd(Disk disk, String name) throws IOException {
        try (TxnLogReader reader = new TxnLogReader(disk, name)) {
            reader.skipTo(next);
            LogTail tail = reader.liveTail();
            if (tail.kind() == LogTail.Kind.DAMAGED) {
                throw broken(tail.reason());
            }
        }
    }

    private StorageException broken(String what) {
        return new StorageException(file + ": offset " + next + ": " + what);
    }

    /** Of the current record; a new array for each. */
    public byte[] payload() {
        return payload;
    }

    /** Whether the current record has the checksum of its bytes. */
    public boolean isIntact() {
        return checksum == LogFormat.adler(adler, payload, 0, payload.length);
    }

    /** The file offset of the current record, where its checksum stands in 8 bytes. */
    public long position() {
        return position;
    }

    /** The bytes that would make the current record intact at {@link #position}. */
    public byte[] rightChecksum() {
        return ByteBuffer.allocate(Long.BYTES)
                .putLong(LogFormat.adler(adler, payload, 0, payload.length))
                .array();
    }

    /** Begins a log file that {@link #copyTo} fills. */
    public static void begin(OutputStream out) throws IOException {
        out.write(LogFormat.headerWithoutMarks());
    }

    /** Writes the current record as it is, also with a wrong checksum. */
    public void copyTo(OutputStream out) throws IOException {
        out.write(
                ByteBuffer.allocate(LogFormat.PREFIX_LENGTH)
                        .putLong(checksum)
                        .putInt(payload.length)
                        .array());
        out.write(payload);
        out.write(LogFormat.END_OF_RECORD);
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
