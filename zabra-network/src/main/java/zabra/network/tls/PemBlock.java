package zabra.network.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text between the lines {@code -----BEGIN KIND-----} and {@code -----END KIND-----}.
 *
 * <p>People check these files with OpenSSL, so a block counts only where OpenSSL sees one: its
 * first line has nothing else, not even spaces before it. OpenSSL refuses some files that ZooKeeper
 * reads, and those files still work. They may have empty lines in a block, a damaged block, or no
 * line break between two blocks.
 */
record PemBlock(String kind, String text) {
    private static final String BEGIN_MARK = "-----BEGIN ";
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----");
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=\\s]*+");

    /** The byte order mark of UTF-8, read as ISO 8859-1. */
    private static final String MARK = "\u00ef\u00bb\u00bf";

    /**
     * The blocks that count.
     *
     * @param warnings gets each block that does not count, unless a comment sign stands before it
     */
    static List<PemBlock> in(byte[] file, Consumer<String> warnings) {
        String text = new String(file, StandardCharsets.ISO_8859_1);
        Reader reader = new Reader(warnings);
        for (String line : text.split(text.contains("\n") ? "\n" : "\r", -1)) {
            reader.number++;
            for (String part : line.split("(?<=-----)(?=(" + MARK + ")?-----BEGIN )", -1)) {
                // The rest of a line counts only after the end of a block.
                if (!reader.take(withoutEndingBlanks(part))) {
                    break;
                }
            }
        }
        reader.dropOpenBlock();
        return reader.blocks;
    }

    /** OpenSSL also drops the bytes beyond ASCII, such as those of a no-break space. */
    private static String withoutEndingBlanks(String line) {
        int end = line.length();
        while (end > 0 && (byte) line.charAt(end - 1) <= ' ') {
            end--;
        }
        return line.substring(0, end);
    }

    /** Whether the block has the headers of OpenSSL's old encryption. */
    boolean isEncrypted() {
        return text.startsWith("Proc-Type:");
    }

    byte[] bytes() throws IOException {
        try {
            return Base64.getMimeDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IOException("the block " + kind + " is damaged", e);
        }
    }

    private static final class Reader {
        private final List<PemBlock> blocks = new ArrayList<>();
        private final Consumer<String> warnings;
        private final StringBuilder body = new StringBuilder();
        private int number;

        /** The kind of the open block; empty between blocks. */
        private String kind = "";

        private int firstNumber;

        /** OpenSSL skips a byte order mark only at the start, and right after a block. */
        private boolean skipsMark = true;

        Reader(Consumer<String> warnings) {
            this.warnings = warnings;
        }

        /** Returns whether this line has ended a block. */
        boolean take(String given) {
            String line = skipsMark && given.startsWith(MARK) ? given.substring(3) : given;
            boolean endsBlock = !kind.isEmpty() && line.equals("-----END " + kind + "-----");
            skipsMark = endsBlock;
            Matcher begin = BEGIN.matcher(line);
            if (endsBlock) {
                endBlock();
            } else if (begin.matches()) {
                dropOpenBlock();
                kind = begin.group(1);
                firstNumber = number;
                body.setLength(0);
            } else if (!kind.isEmpty()) {
                body.append(line).append('\n');
            } else if (line.replace(MARK, "").stripLeading().startsWith(BEGIN_MARK)) {
                warn(number, "its BEGIN line is indented, or has other text");
            }
            return endsBlock;
        }

        private void endBlock() {
            PemBlock block = new PemBlock(kind, body.toString());
            if (block.isEncrypted() || BASE64.matcher(body).matches()) {
                blocks.add(block);
            } else {
                warn(firstNumber, "it has text that is not Base64");
            }
            kind = "";
        }

        void dropOpenBlock() {
            if (!kind.isEmpty()) {
                warn(firstNumber, "it has no line that says only -----END " + kind + "-----");
            }
        }

        private void warn(int line, String why) {
            warnings.accept("the block in line " + line + " does not count, because " + why);
        }
    }
}
