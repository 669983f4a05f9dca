package zabra.storage;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.LineNumberReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Reads the lines of a file that an editor may have saved: in UTF-8, UTF-16 or UTF-32, with or
 * without a byte order mark, and with any line ends. It drops blank lines, and the spaces around a
 * line. The text must begin with a character of ASCII.
 */
public final class EditedLines implements Closeable {
    /** What {@link #peek} returns after the last line. */
    public static final int END = -1;

    private static final int BYTE_ORDER_MARK = 0xFEFF;
    private static final int DOS_END_OF_FILE = 0x1A;

    /**
     * Stands for invalid bytes, because no valid ones give half a surrogate pair. An exception
     * would come while the decoder reads ahead, and so in an earlier line.
     */
    private static final char INVALID = 0xDC00;

    private final LineNumberReader in;
    private final Charset charset;
    private int number;

    private EditedLines(InputStream bytes, Charset charset) {
        this.charset = charset;
        in =
                new LineNumberReader(
                        new InputStreamReader(
                                bytes,
                                charset.newDecoder()
                                        .onMalformedInput(CodingErrorAction.REPLACE)
                                        .replaceWith(String.valueOf(INVALID))));
    }

    /**
     * The whole text of a small file, without its byte order mark. It keeps all blanks, because a
     * password may have some.
     *
     * @throws CharacterCodingException if the bytes are no text
     */
    public static String text(byte[] bytes) throws CharacterCodingException {
        String head = HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 4));
        return charset(head)
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes))
                .toString()
                .replaceFirst("^\uFEFF", "");
    }

    /** The same of a file. */
    public static String text(Path file) throws IOException {
        return text(Files.readAllBytes(file));
    }

    public static EditedLines open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory");
        }
        InputStream bytes = new BufferedInputStream(Files.newInputStream(file));
        try {
            bytes.mark(4);
            Charset charset = charset(HexFormat.of().formatHex(bytes.readNBytes(4)));
            bytes.reset();
            return new EditedLines(bytes, charset);
        } catch (IOException e) {
            bytes.close();
            throw e;
        }
    }

    /** Without a mark, the zero bytes of the first character tell. */
    private static Charset charset(String head) {
        if (head.startsWith("0000")) {
            return StandardCharsets.UTF_32BE;
        }
        if (head.matches("(fffe|..00)0000")) {
            return StandardCharsets.UTF_32LE;
        }
        if (head.matches("(feff|00).*")) {
            return StandardCharsets.UTF_16BE;
        }
        return head.matches("(fffe|..00).*") ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }

    /** Moves to the next line that is not blank, and returns its first character. */
    public int peek() throws IOException {
        while (true) {
            in.mark(2);
            int c = in.read();
            if (!isBlank(c)) {
                in.reset();
                number = in.getLineNumber() + 1;
                return c;
            }
        }
    }

    /** Reads the line that {@link #peek} has found. Empty if it has invalid bytes. */
    public Optional<String> next() throws IOException {
        String line = in.readLine();
        int end = line.length();
        while (isBlank(line.charAt(end - 1))) {
            end--;
        }
        return line.indexOf(INVALID) >= 0 && line.codePoints().anyMatch(c -> c == INVALID)
                ? Optional.empty()
                : Optional.of(line.substring(0, end));
    }

    /** What to say about a line with invalid bytes. */
    public String wrongEncoding() {
        return "the text is not " + charset.name() + ". Save the file as UTF-8";
    }

    /** The number of the line, as an editor shows it. */
    public int number() {
        return number;
    }

    private static boolean isBlank(int c) {
        return Character.isWhitespace(c)
                || Character.isSpaceChar(c)
                || c == BYTE_ORDER_MARK
                || c == DOS_END_OF_FILE;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
