package zabra.cli.terminal;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import zabra.protocol.Printable;
import zabra.protocol.text.Sizes;

/**
 * One line on standard error that is written over again and again; nothing where that is no
 * terminal. Not thread-safe.
 */
public final class ProgressLine {
    private static final long BYTES_BETWEEN = 8 << 20;

    private final PrintWriter err;
    private final boolean shown;
    private long bytes;
    private long bytesShown;

    private ProgressLine(PrintWriter err, boolean shown) {
        this.err = err;
        this.shown = shown;
    }

    /**
     * @param wanted false for a command that was told to be quiet
     */
    public static ProgressLine on(PrintWriter err, boolean wanted) {
        return new ProgressLine(
                TerminalWriter.forCodes(err), wanted && TerminalWriter.isTerminal(2));
    }

    public void show(String text) {
        if (shown) {
            err.print("\r\u001b[K" + Printable.line(text));
            err.flush();
        }
    }

    /** Removes the line. */
    public void clear() {
        show("");
    }

    private void count(String what, long more) {
        bytes += more;
        if (bytes - bytesShown >= BYTES_BETWEEN) {
            bytesShown = bytes;
            show(what + " " + Sizes.text(bytes));
        }
    }

    /**
     * Shows how much went through the stream returned.
     *
     * @param what was done with the bytes, as {@code Wrote}
     */
    public OutputStream watch(OutputStream out, String what) {
        return new FilterOutputStream(out) {
            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                out.write(source, offset, length);
                count(what, length);
            }
        };
    }

    /** The same of what is read. */
    public InputStream watch(InputStream in, String what) {
        return new FilterInputStream(in) {
            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                int read = super.read(target, offset, length);
                count(what, Math.max(0, read));
                return read;
            }
        };
    }
}
