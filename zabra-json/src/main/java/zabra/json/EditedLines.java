package zabra.json;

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
import java.util.Optional;
import tools.jackson.core.ErrorReportConfiguration;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.io.ContentReference;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.json.ByteSourceJsonBootstrapper;
import tools.jackson.core.util.BufferRecycler;

/**
 * Reads a file that a person has saved: in UTF-8, UTF-16 or UTF-32, with or without a byte order
 * mark, and with any line ends. It drops blank lines, and the invisible characters around a line.
 * The JSON library finds the encoding. Without a mark, the text must begin with a letter of ASCII.
 */
public final class EditedLines implements Closeable {
    /** What {@link #peek} returns after the last line. */
    public static final int END = -1;

    private static final int BYTE_ORDER_MARK = 0xFEFF;
    private static final int ZERO_WIDTH_SPACE = 0x200B;
    private static final int DOS_END_OF_FILE = 0x1A;

    /** The number of bytes that tell the encoding. */
    private static final int HEAD_LENGTH = 4;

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
        return withoutMark(charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    }

    /** The same of a file. */
    public static String text(Path file) throws IOException {
        return text(Files.readAllBytes(file));
    }

    /**
     * The whole text of a file in which only ASCII counts, such as a key. Its comments may be in
     * another encoding, so an invalid byte becomes U+FFFD.
     */
    public static String asciiText(byte[] bytes) throws CharacterCodingException {
        return withoutMark(new String(bytes, charset(bytes)));
    }

    /**
     * Fails if the bytes are UTF-16 or UTF-32, for a file that Java or OpenSSL also read, and do
     * not understand then.
     */
    public static void refuseWide(byte[] bytes) throws IOException {
        if (!charset(bytes).equals(StandardCharsets.UTF_8)) {
            throw new IOException("it is saved as UTF-16; save it as UTF-8");
        }
    }

    /** The text without a byte order mark at its start. */
    public static String withoutMark(String text) {
        return text.replaceFirst("^\uFEFF", "");
    }

    /** Removes the invisible characters around a line or a word. */
    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) {
            start++;
        }
        while (start < end && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    public static EditedLines open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory");
        }
        InputStream bytes = new BufferedInputStream(Files.newInputStream(file));
        try {
            bytes.mark(HEAD_LENGTH);
            Charset charset = charset(bytes.readNBytes(HEAD_LENGTH));
            bytes.reset();
            return new EditedLines(bytes, charset);
        } catch (IOException e) {
            bytes.close();
            throw e;
        }
    }

    private static Charset charset(byte[] bytes) throws CharacterCodingException {
        try (IOContext context =
                new IOContext(
                        StreamReadConstraints.defaults(),
                        StreamWriteConstraints.defaults(),
                        ErrorReportConfiguration.defaults(),
                        new BufferRecycler(),
                        ContentReference.unknown(),
                        false,
                        JsonEncoding.UTF8)) {
            return Charset.forName(
                    new ByteSourceJsonBootstrapper(context, bytes, 0, bytes.length)
                            .detectEncoding()
                            .getJavaName());
        } catch (JacksonException _) {
            throw new CharacterCodingException();
        }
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
        return line.indexOf(INVALID) >= 0 && line.codePoints().anyMatch(c -> c == INVALID)
                ? Optional.empty()
                : Optional.of(strip(line));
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
                || c == ZERO_WIDTH_SPACE
                || c == DOS_END_OF_FILE;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
