package zabra.tools.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import zabra.storage.FailureText;
import zabra.storage.StorageException;
import zabra.tools.keys.BackupKeys;

/**
 * Compresses and encrypts pieces on their way into a store, and checks them. Thread-safe.
 *
 * @param unreadable the series of which the store has kept something back, each with the reason
 */
public record PieceStore(ObjectStore objects, BackupKeys keys, Map<String, String> unreadable) {
    private static final int BUFFER_BYTES = 8192;

    /** The header of a gzip member with a name. */
    private static final byte[] LABEL_START = {0x1f, (byte) 0x8b, 8, 8, 0, 0, 0, 0, 0, -1};

    /** The end of the name, no data, and their checksum and length. */
    private static final byte[] LABEL_END = {0, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0};

    public PieceStore(ObjectStore objects, BackupKeys keys) {
        this(objects, keys, new ConcurrentHashMap<>());
    }

    /** The full name of an object or a series, for messages. */
    public String describe(String key) {
        return objects.describe(key);
    }

    /** The object is durable when this returns. */
    Piece write(String series, String file, long from, long to, long millis, ByteBuffer content)
            throws IOException {
        Piece draft = new Piece(series, file, from, to, millis, 0, content.remaining(), keys.id());
        Stored stored = new Stored(content.remaining());
        try (OutputStream out = keys.encrypted(stored)) {
            if (!keys.isEmpty()) {
                out.write(label(draft));
            }
            try (OutputStream zip = new FastGzip(out)) {
                Channels.newChannel(zip).write(content.duplicate());
            }
        }
        Piece piece = draft.withChecksum(Piece.checksumOf(stored.content()));
        objects.put(piece.key(), stored.content());
        return piece;
    }

    /**
     * Downloads an object, and returns its content.
     *
     * @throws StorageException if it is damaged or unreadable, or belongs under another name
     */
    byte[] read(Piece piece) throws IOException {
        String name = describe(piece.key());
        keys.require(piece.keyId(), name);
        byte[] stored = download(piece);
        if (Piece.checksumOf(stored) != piece.checksum()) {
            throw new StorageException(name + ": the checksum is wrong");
        }
        boolean compressed = piece.contentBytes() != Piece.UNCOMPRESSED;
        if (!piece.fits(compressed ? piece.contentBytes() : stored.length)) {
            throw new StorageException(name + ": the length is wrong");
        }
        if (!compressed) {
            return stored;
        }
        InputStream in = new ByteArrayInputStream(stored);
        if (!piece.keyId().isEmpty()) {
            in = keys.decrypted(name, in);
            byte[] label = label(piece);
            if (!Arrays.equals(in.readNBytes(label.length), label)) {
                throw new StorageException(
                        name
                                + " was written under another name. An encrypted object and its"
                                + " directory must keep their names");
            }
        }
        return inflate(in, piece.contentBytes(), name);
    }

    private byte[] download(Piece piece) throws IOException {
        try {
            return objects.get(piece.key());
        } catch (NoSuchFileException e) {
            throw e;
        } catch (FileSystemException e) {
            String reason = FailureText.of(e);
            unreadable.putIfAbsent(piece.series(), reason);
            throw new StorageException(reason, e);
        }
    }

    /** The length is not trusted before the bytes have come. */
    private static byte[] inflate(InputStream in, int length, String name) throws IOException {
        try (InputStream zip = new GZIPInputStream(in, BUFFER_BYTES)) {
            byte[] content = new byte[Math.min(length, 2 * Piece.BYTES)];
            int count = zip.readNBytes(content, 0, content.length);
            while (count == content.length && count < length) {
                content = Arrays.copyOf(content, Math.min(length, 2 * count));
                count += zip.readNBytes(content, count, content.length - count);
            }
            if (count < length || zip.read() >= 0) {
                throw new StorageException(name + ": the length is wrong");
            }
            return content;
        } catch (ZipException | EOFException e) {
            throw new StorageException(name + ": the compressed data is damaged", e);
        }
    }

    /**
     * An empty gzip member with the name of the object. It is encrypted with the content, so nobody
     * without the key can put one object in the place of another.
     */
    private byte[] label(Piece piece) throws IOException {
        String series = piece.series().isEmpty() ? objects.name() : piece.series();
        ByteArrayOutputStream label = new ByteArrayOutputStream();
        label.writeBytes(LABEL_START);
        label.writeBytes(
                (Piece.keyPrefix(series) + piece.position()).getBytes(StandardCharsets.UTF_8));
        label.writeBytes(LABEL_END);
        return label.toByteArray();
    }

    /** Has room for content that does not shrink, so it never copies its bytes. */
    private static final class Stored extends ByteArrayOutputStream {
        Stored(int contentBytes) {
            super(contentBytes + contentBytes / 256 + 1024);
        }

        ByteBuffer content() {
            return ByteBuffer.wrap(buf, 0, count);
        }
    }

    /** The backup shares its machine with the server. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
