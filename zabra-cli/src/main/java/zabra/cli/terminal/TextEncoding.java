package zabra.cli.terminal;

import java.io.FilterWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/** The one encoding in which a command reads and prints text. */
public record TextEncoding(Charset charset) {
    /** The JVM and JLine put this character in the place of bytes that they cannot decode. */
    public static final int UNDECODED = 0xFFFD;

    private static final String CURE = "For UTF-8, set LC_ALL=C.UTF-8.";

    /**
     * The encoding that {@code -Dfile.encoding} names, as on Java 17; otherwise the locale's. In
     * the place of ASCII, which cron jobs and containers have, it is UTF-8.
     */
    public static TextEncoding ofProcess() {
        Charset locale = System.out.charset();
        Charset chosen =
                locale.equals(Charset.defaultCharset()) || !isNamedByFlag()
                        ? locale
                        : Charset.defaultCharset();
        return new TextEncoding(
                chosen.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : chosen);
    }

    /** UTF-8 is the JVM's default. Only the list of flags tells whether somebody has named it. */
    private static boolean isNamedByFlag() {
        return !Charset.defaultCharset().equals(StandardCharsets.UTF_8)
                || (!System.out.charset().equals(StandardCharsets.US_ASCII)
                        && ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                                .anyMatch(flag -> flag.startsWith("-Dfile.encoding=")));
    }

    /** The message for input that has other bytes than the encoding allows. */
    public static String invalid(String input, String encoding) {
        String cure =
                encoding.equals("UTF-8") ? "Convert the text, or set LC_ALL to its locale." : CURE;
        return input + " is not valid " + encoding + ", the encoding of the locale. " + cure;
    }

    /** Says why Java cannot follow a relative path; empty if it can, or the path is absolute. */
    public static Optional<String> pathProblem(String path) {
        return path.startsWith("/") || System.getProperty("user.dir").indexOf(UNDECODED) < 0
                ? Optional.empty()
                : Optional.of(
                        invalid(
                                "'" + path + "' is relative, and the name of the working directory",
                                System.getProperty("native.encoding")));
    }

    /**
     * Decodes all bytes, or fails.
     *
     * @param input names the bytes in the message
     */
    public String decode(byte[] bytes, String input) throws IOException {
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new IOException(invalid(input, charset.name()), e);
        }
    }

    /** Encodes text. Warns once if the encoding lacks a character. */
    public Writer writer(OutputStream bytes, Consumer<String> warning) {
        Writer plain = new OutputStreamWriter(bytes, charset);
        return charset.equals(StandardCharsets.UTF_8) ? plain : new Checked(plain, warning);
    }

    private final class Checked extends FilterWriter {
        private final CharsetEncoder encoder = charset.newEncoder();
        private final Consumer<String> warning;
        private boolean warned;

        Checked(Writer plain, Consumer<String> warning) {
            super(plain);
            this.warning = warning;
        }

        @Override
        public void write(String text, int offset, int length) throws IOException {
            if (!warned && !encoder.canEncode(text.substring(offset, offset + length))) {
                warned = true;
                warning.accept(
                        "the output has ? for characters that " + charset + " lacks. " + CURE);
            }
            super.write(text, offset, length);
        }

        @Override
        public void write(char[] text, int offset, int length) throws IOException {
            write(new String(text, offset, length));
        }

        @Override
        public void write(int c) throws IOException {
            write(String.valueOf((char) c));
        }
    }
}
