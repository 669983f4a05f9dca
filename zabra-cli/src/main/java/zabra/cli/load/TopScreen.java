package zabra.cli.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.AttributedString;
import org.jline.utils.NonBlockingReader;
import zabra.admin.survey.EnsembleLoad;
import zabra.admin.survey.Result;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.ShutdownHook;
import zabra.protocol.Printable;
import zabra.tools.connect.AdminClient;
import zabra.tools.load.LoadText;
import zabra.tools.load.View;

/** The live view of {@code zabra top}. It continues while servers fail and return. */
record TopScreen(AdminClient servers, TopOptions options) {
    private static final int REFRESH_MILLIS = 2_000;
    private static final int DEFAULT_HEIGHT = 24;
    private static final String CUT = "More rows: use a larger window, or --once";

    /** In raw mode it arrives as a key, not as a signal. */
    private static final int CTRL_C = 3;

    /** The alternate screen, without cursor and without wrapping of lines. */
    private static final String ENTER = "\033[?1049h\033[?25l\033[?7l";

    private static final String LEAVE = "\033[?7h\033[?25h\033[?1049l";

    void run() throws IOException, InterruptedException {
        // A wrong address or login ends the command here.
        Result<EnsembleLoad> first = options.read(servers, false);
        try (Terminal terminal = TerminalBuilder.builder().system(true).dumb(true).build()) {
            Attributes before = terminal.enterRawMode();
            Runnable restore =
                    () -> {
                        terminal.writer().print(LEAVE);
                        terminal.flush();
                        terminal.setAttributes(before);
                    };
            try (ShutdownHook _ = new ShutdownHook(restore)) {
                terminal.writer().print(ENTER);
                draw(terminal, page(first, terminal));
                while (continues(terminal.reader().read(REFRESH_MILLIS))) {
                    draw(terminal, refresh(terminal));
                }
            } finally {
                restore.run();
            }
        }
    }

    /** Applies a key. Returns false if it ends the view. */
    boolean continues(int key) {
        if (key >= '1' && key < '1' + View.values().length) {
            options.view = List.of(View.values()).get(key - '1');
        }
        options.byBytes ^= key == 'b';
        options.recent ^= key == 'r';
        return key != 'q' && key != CTRL_C && key != NonBlockingReader.EOF;
    }

    private List<String> refresh(Terminal terminal) throws InterruptedException {
        try {
            servers.forgetMembers();
            return page(options.read(servers, false), terminal);
        } catch (IOException e) {
            return List.of(Printable.line(Failure.text(e)), "Trying again.");
        }
    }

    /** The tables are as long as the screen allows. */
    private List<String> page(Result<EnsembleLoad> result, Terminal terminal) {
        List<String> page = new ArrayList<>(LoadText.warnings(result));
        int height = terminal.getSize().getRows();
        int room = (height > 0 ? height : DEFAULT_HEIGHT) - 2;
        int rows = Math.max(1, room);
        while (rows > 1 && page.size() + options.lines(result, rows).size() > room) {
            rows--;
        }
        page.addAll(options.lines(result, rows));
        if (options.view != View.LOAD && page.size() >= room && room > 0) {
            page.set(room - 1, CUT);
        }
        return page.subList(0, Math.min(page.size(), Math.max(0, room)));
    }

    /** Marks the cut, so that nobody copies a part of an id. A width of 0 is unknown. */
    static String fit(String line, int width) {
        AttributedString text = new AttributedString(line);
        return width <= 0 || text.columnLength() <= width
                ? line
                : text.columnSubSequence(0, width - 1) + ">";
    }

    private void draw(Terminal terminal, List<String> lines) {
        StringBuilder screen = new StringBuilder("\033[H\033[2K");
        int key = 1;
        for (View view : View.values()) {
            // The keys need two lines of 80 columns.
            screen.append(view == View.CAPACITY ? "\r\n\033[2K" : "");
            screen.append(
                    marked(
                            key++ + " " + view.name().toLowerCase(Locale.ROOT),
                            view == options.view));
        }
        screen.append(marked("b by bytes", options.byBytes))
                .append(marked("r five minutes", options.recent))
                .append("q quit");
        int width = terminal.getSize().getColumns();
        lines.forEach(line -> screen.append("\r\n\033[2K").append(fit(line, width)));
        terminal.writer().print(screen.append("\033[J"));
        terminal.flush();
    }

    private static String marked(String text, boolean chosen) {
        return (chosen ? "\033[7m" + text + "\033[m" : text) + "  ";
    }
}
