package zabra.tools.data;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import zabra.storage.SnapshotReader;
import zabra.storage.StorageException;
import zabra.tools.keys.BackupKeys;

/** Reads a backup, a snapshot, a log or an export that comes through a pipe, or compressed. */
public final class InputFile {
    private static final int HEAD_LENGTH = 4;

    /** The first bytes of the content lie within so many bytes of a gzip file. */
    private static final int GZIP_HEAD_MAX = 1 << 20;

    /** The programs whose formats Java cannot read, by the first bytes of their files. */
    private static final Map<String, String> COMPRESSORS =
            Map.of("425a68", "bzip2", "fd377a58", "xz", "28b52ffd", "zstd", "04224d18", "lz4");

    /** A tar archive has its magic behind a file's name, which is padded with zeros. */
    private static final Pattern TAR = Pattern.compile("(?s)(?=[^\\x00]+\\x00{16}).{257}ustar");

    private static final int TAR_HEAD_LENGTH = 262;

    /** How zip, gzip and age begin in Base64, which vaults and Kubernetes' secrets give out. */
    private static final Pattern BASE64 = Pattern.compile("UEsDB|H4sI|YWdlLWVu");

    private InputFile() {}

    /** Whether the file is a pipe or a device, which gives its bytes only once. */
    public static boolean isPipe(Path file) {
        return Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
    }

    /** Whether the file is a pipe or is compressed, so that it cannot be read in its place. */
    public static boolean needsUnpacking(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return isPipe(file);
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            return wrapping(in).isPresent() || needsGunzip(in);
        }
    }

    /**
     * Decompresses and decrypts a backup. People compress before or after the encryption. The
     * result supports marks.
     */
    public static InputStream plain(String name, InputStream in, BackupKeys keys)
            throws IOException {
        return decompressed(name, keys.decrypted(name, decompressed(name, in)));
    }

    /** The file itself if it can be read in its place; otherwise a {@link #copy}. */
    public static Path unpacked(Path file) throws IOException {
        if (!needsUnpacking(file)) {
            return file;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return copy(file.toString(), in);
        }
    }

    /** Decompresses a stream into a private file, which is deleted when the process ends. */
    public static Path copy(String name, InputStream stream) throws IOException {
        InputStream in = decompressed(name, stream);
        Path copy = Files.createTempFile("zabra-input", SnapshotReader.extension(head(in)));
        copy.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(copy)) {
            in.transferTo(out);
        }
        return copy;
    }

    /** The first bytes of a stream that supports marks. The stream stays at its place. */
    public static byte[] head(InputStream in) throws IOException {
        in.mark(HEAD_LENGTH);
        byte[] head = in.readNBytes(HEAD_LENGTH);
        in.reset();
        return head;
    }

    private static InputStream decompressed(String name, InputStream stream) throws IOException {
        InputStream in = refuseWrapped(name, stream);
        if (!needsGunzip(in)) {
            return in;
        }
        try {
            return refuseWrapped(name, new Gunzip(name, in));
        } catch (ZipException | EOFException e) {
            throw damaged(name, e);
        }
    }

    /** Returns the same bytes in a stream that supports marks. */
    private static InputStream refuseWrapped(String name, InputStream stream) throws IOException {
        InputStream in = new BufferedInputStream(stream);
        Optional<String> wrapping = wrapping(in);
        if (wrapping.isPresent()) {
            throw new IOException(name + " " + wrapping.get() + ", and use the result");
        }
        return in;
    }

    /** Names a format that the user must take off, and the command for that. */
    private static Optional<String> wrapping(InputStream in) throws IOException {
        in.mark(TAR_HEAD_LENGTH);
        byte[] head = in.readNBytes(TAR_HEAD_LENGTH);
        in.reset();
        String text = new String(head, StandardCharsets.ISO_8859_1);
        if (TAR.matcher(text).lookingAt()) {
            return Optional.of("is a tar archive. Unpack it with tar -xf");
        }
        if (BASE64.matcher(text).lookingAt()) {
            return Optional.of("is encoded in Base64. Decode it with base64 -d");
        }
        return unknownCompressor(head)
                .map("is compressed with %1$s. Decompress it with %1$s -d"::formatted);
    }

    private static Optional<String> unknownCompressor(byte[] head) {
        String hex = HexFormat.of().formatHex(head);
        return COMPRESSORS.keySet().stream()
                .filter(hex::startsWith)
                .findAny()
                .map(COMPRESSORS::get);
    }

    /** A snapshot stays compressed, because gzip is one of its own formats. */
    private static boolean needsGunzip(InputStream in) throws IOException {
        if (!SnapshotReader.extension(head(in)).equals(".gz")) {
            return false;
        }
        in.mark(GZIP_HEAD_MAX);
        try {
            byte[] content = new GZIPInputStream(in).readNBytes(HEAD_LENGTH);
            return !new String(content, StandardCharsets.ISO_8859_1).equals("ZKSN");
        } catch (ZipException | EOFException e) {
            // The decompression reports the damage, with the name of the file.
            return true;
        } finally {
            in.reset();
        }
    }

    private static StorageException damaged(String name, IOException cause) {
        return new StorageException(
                name + " is compressed with gzip, and is damaged or cut off", cause);
    }

    private static final class Gunzip extends GZIPInputStream {
        private final String name;

        Gunzip(String name, InputStream in) throws IOException {
            super(in, 1 << 16);
            this.name = name;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                return super.read(target, offset, length);
            } catch (ZipException | EOFException e) {
                throw damaged(name, e);
            }
        }
    }
}
