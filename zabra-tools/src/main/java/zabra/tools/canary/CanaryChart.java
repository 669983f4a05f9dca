package zabra.tools.canary;

import java.time.format.DateTimeFormatter;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.bench.canary.History;
import zabra.bench.canary.Summary;
import zabra.bench.canary.Timeline;
import zabra.protocol.Printable;
import zabra.tools.text.Dates;

/**
 * All runs of a canary as one SVG: the result, the products side by side, and the outages and the
 * latency over time. The height of a bar is the length of its outage. A scale grows only if a value
 * would exceed it.
 */
final class CanaryChart {
    private static final int WIDTH = 1_100;
    private static final int MARGIN = 20;
    private static final int LEFT = 200;
    private static final int PLOT = 720;
    private static final int LINE = 18;
    private static final int LARGE_ROW = 108;
    private static final int SMALL_ROW = 30;
    private static final int TIME_MARKS = 6;
    private static final int LABEL_CHARACTERS = 28;

    /** No character of the usual font is much wider. */
    private static final int CHARACTER = 7;

    /** Each mark of a scale stands for ten times the mark before. The first one is 100 µs. */
    private static final List<String> MARKS =
            List.of(
                    "0.1 ms", "1 ms", "10 ms", "0.1 s", "1 s", "10 s", "100 s", "17 min", "2.8 h",
                    "28 h", "12 d", "116 d");

    private static final List<String> PRODUCT_COLOURS =
            List.of("#ffe2b8", "#e6e6e6", "#c8e6ff", "#e8dcff", "#d3f5d8");
    private static final String RED = "#cf222e";
    private static final String GREY = "#57606a";
    private static final String GROUND = "#f6f8fa";
    private static final String BOLD = "font-weight=\"bold\"";
    private static final String RIGHT = "text-anchor=\"end\"";

    /** SVG breaks no lines, and a verdict may name each server. */
    private static final Pattern TEXT_LINE = Pattern.compile("\\S.{0,139}(?= |$)|\\S{140}");

    private final Formatter out = new Formatter(Locale.ROOT);
    private final Summary run;
    private final History history;
    private final double columnWidth;
    private final List<String> outageScale;
    private final List<String> latencyScale;
    private int width = WIDTH;
    private int y = 32;

    private CanaryChart(Summary run, History history) {
        this.run = run;
        this.history = history;
        columnWidth = x(history.timeline().columnMicros()) / 1_000;
        long longestMillis =
                history.places().stream()
                        .mapToLong(Summary.Place::longestOutageMillis)
                        .max()
                        .orElse(0);
        long slowestMicros =
                history.timeline().latencies().stream()
                        .mapToLong(History.Column::maxMicros)
                        .max()
                        .orElse(0);
        outageScale = scale("0.1 s", "100 s", 1_000 * longestMillis);
        latencyScale = scale("0.1 ms", "1 s", slowestMicros);
    }

    /** The marks from the first to the last, and further ones until they reach the value. */
    private static List<String> scale(String first, String last, long highestMicros) {
        int reaching = (int) Math.ceil(Math.log10(Math.max(1, highestMicros / 100.0)));
        return MARKS.subList(
                MARKS.indexOf(first),
                Math.clamp(reaching, MARKS.indexOf(last), MARKS.size() - 1) + 1);
    }

    static String svg(Summary run, History history) {
        return new CanaryChart(run, history).draw();
    }

    private double x(long millis) {
        return (double) PLOT * millis / run.span().durationMillis();
    }

    private String draw() {
        text(MARGIN, y, "font-size=\"18\" " + BOLD, CanaryText.headline(run));
        y += 6;
        paragraph(String.join(" ", CanaryText.INTRODUCTION));
        paragraph(CanaryText.extent(run) + " " + CanaryText.resolution(run));
        CanaryText.reasons(run).forEach(this::paragraph);
        comparison();
        int top = products();
        Summary.Places at = run.at();
        if (!at.missesVoters()) {
            heading("No server took writes. The higher the bar, the longer the time");
            largeRow(at.ensemble());
        }
        heading("An application could not write");
        largeRow(at.application());
        heading("One server took no writes. Applications then move to another server");
        at.servers().forEach(this::smallRow);
        at.former().forEach(this::smallRow);
        marks(Timeline.BROKEN, "#8250df");
        marks(Timeline.PAUSED, GREY);
        latency();
        history.products().changes().stream()
                .skip(1)
                .forEach(change -> box(x(change.atMillis()), top, 1, y - top, "#8c959f"));
        times();
        return ("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %s %s\""
                        + " font-family=\"sans-serif\" font-size=\"13\">\n"
                        + "<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>\n%s</svg>\n")
                .formatted(width, y + 40, out);
    }

    private void paragraph(String text) {
        Matcher line = TEXT_LINE.matcher(text);
        while (line.find()) {
            y += LINE;
            text(MARGIN, y, "", line.group());
        }
    }

    private void comparison() {
        List<List<String>> rows = Comparison.rows(run);
        y += LINE;
        int x = MARGIN;
        for (int column = 0; column < rows.getFirst().size(); column++) {
            int at = column;
            int characters =
                    rows.stream().mapToInt(row -> row.get(at).length()).max().orElseThrow();
            int cellWidth = CHARACTER * characters + 2 * MARGIN;
            if (column > 0) {
                String product = run.periods().get(column - 1).product();
                rectangle(x - 6, y + 3, cellWidth - 4, LINE + 2, colour(product));
            }
            for (int row = 0; row < rows.size(); row++) {
                String cell = rows.get(row).get(column);
                int indent = cell.startsWith(" ") ? 2 * CHARACTER : 0;
                text(
                        x + indent,
                        y + (LINE + 1) * (row + 1) - 1,
                        row == 0 ? BOLD : "",
                        cell.strip());
            }
            x += cellWidth;
        }
        width = Math.max(width, x);
        y += (LINE + 1) * rows.size() + 28;
    }

    private String colour(String product) {
        int index = run.periods().stream().map(Summary.Period::product).toList().indexOf(product);
        return PRODUCT_COLOURS.get(Math.floorMod(index, PRODUCT_COLOURS.size()));
    }

    /** Returns the top of the band. A product without room for its name has only its colour. */
    private int products() {
        int top = y;
        text(LEFT - 8, y + 16, RIGHT + " " + BOLD, "the servers ran");
        List<History.Change> changes = history.products().changes();
        for (int i = 0; i < changes.size(); i++) {
            double from = x(changes.get(i).atMillis());
            double to = i + 1 < changes.size() ? x(changes.get(i + 1).atMillis()) : PLOT;
            String product = changes.get(i).product();
            box(from, y, to - from, 24, colour(product));
            String name = ProductNames.shown(product);
            if (to - from > CHARACTER * (name.length() + 2)) {
                text(LEFT + (int) from + 6, y + 16, BOLD, name);
            }
        }
        y += 24;
        return top;
    }

    private void heading(String text) {
        y += 36;
        text(MARGIN, y - 12, BOLD, text);
    }

    private void largeRow(Summary.Place place) {
        grid(outageScale);
        bars(place.place(), LARGE_ROW);
        text(LEFT + PLOT + 8, y + 14, "", Comparison.times(place.downtime()));
        y += LARGE_ROW;
    }

    private void grid(List<String> marks) {
        box(0, y, PLOT, LARGE_ROW, GROUND);
        for (int i = 0; i < marks.size(); i++) {
            int level = y + LARGE_ROW - LARGE_ROW * i / (marks.size() - 1);
            box(0, level, PLOT, 1, "#d0d7de");
            text(LEFT - 8, level + 4, RIGHT, marks.get(i));
        }
    }

    private void smallRow(Summary.Place place) {
        label(place.place(), SMALL_ROW);
        bars(place.place(), SMALL_ROW);
        text(LEFT + PLOT + 8, y + SMALL_ROW / 2 + 4, "", Comparison.times(place.downtime()));
        y += SMALL_ROW + 4;
    }

    private void label(String name, int height) {
        String label =
                name.length() <= LABEL_CHARACTERS
                        ? name
                        : name.substring(0, LABEL_CHARACTERS - 8)
                                + "…"
                                + name.substring(name.length() - 6);
        text(LEFT - 8, y + height / 2 + 4, RIGHT, label);
        box(0, y, PLOT, height, GROUND);
    }

    /** Neighbouring columns with one value. */
    private interface Stretch {
        void draw(double x, double width, long millis);
    }

    private void stretches(String row, Stretch stretch) {
        List<Long> millis = millis(row);
        int from = 0;
        for (int to = 1; to <= millis.size(); to++) {
            if (to == millis.size() || !millis.get(to).equals(millis.get(from))) {
                if (millis.get(from) > 0) {
                    stretch.draw(
                            from * columnWidth,
                            Math.max(3, (to - from) * columnWidth),
                            millis.get(from));
                }
                from = to;
            }
        }
    }

    private List<Long> millis(String row) {
        return history.timeline().rows().stream()
                .filter(each -> each.name().equals(row))
                .findFirst()
                .map(History.Row::millis)
                .orElse(List.of());
    }

    private void bars(String row, int rowHeight) {
        stretches(
                row,
                (x, width, millis) -> {
                    double height = rowHeight * share(millis, outageScale);
                    box(x, y + rowHeight - height, width, height, RED);
                });
    }

    private void marks(String row, String colour) {
        if (!millis(row).isEmpty()) {
            label(row, LINE);
            stretches(row, (x, width, _) -> box(x, y, width, LINE, colour));
            y += LINE + 4;
        }
    }

    /** The height of a value on a scale whose first mark stands for 100, from 0 to 1. */
    private static double share(long value, List<String> marks) {
        return Math.clamp(Math.log10(value / 100.0) / (marks.size() - 1), 0, 1);
    }

    private void latency() {
        heading("How long a write took");
        grid(latencyScale);
        text(LEFT + PLOT + 8, y + 14, "fill=\"#9a6700\"", "slowest");
        text(LEFT + PLOT + 8, y + 32, "fill=\"#0969da\"", "typical");
        y += LARGE_ROW;
        List<History.Column> columns = history.timeline().latencies();
        double barWidth = Math.max(1.5, columnWidth);
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).writes() > 0) {
                double typical = LARGE_ROW * share(columns.get(i).typicalMicros(), latencyScale);
                double slowest = LARGE_ROW * share(columns.get(i).maxMicros(), latencyScale);
                box(i * columnWidth, y - slowest, barWidth, slowest - typical, "#eac54f");
                box(i * columnWidth, y - typical - 1, barWidth, 2.5, "#0969da");
            }
        }
    }

    private void times() {
        History.Span span = run.span();
        String pattern = span.durationMillis() < 6 * 3_600_000 ? "HH:mm:ss" : "MMM d HH:mm";
        Dates dates = new Dates(DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH));
        for (int i = 0; i <= TIME_MARKS; i++) {
            int x = PLOT * i / TIME_MARKS;
            long time = span.time() + span.durationMillis() * i / TIME_MARKS;
            box(Math.min(x, PLOT - 1), y, 1, 5, GREY);
            text(LEFT + x, y + 20, "text-anchor=\"middle\"", dates.text(time));
        }
    }

    /** A rectangle inside the plot. */
    private void box(double x, double top, double width, double height, String colour) {
        rectangle(LEFT + x, top, Math.max(1, Math.min(PLOT - x, width)), height, colour);
    }

    private void rectangle(double x, double top, double width, double height, String colour) {
        out.format(
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"%s\"/>\n",
                x, top, width, height, colour);
    }

    private void text(int x, int baseline, String attributes, String text) {
        // XML allows neither of the last two characters.
        String escaped =
                Printable.line(text)
                        .replaceAll("[\\x{FFFE}\\x{FFFF}]", "?")
                        .replace("&", "&amp;")
                        .replace("<", "&lt;");
        out.format(
                "<text x=\"%d\" y=\"%d\" %s>%s</text>\n",
                x, baseline, attributes, escaped.replace(">", "&gt;"));
    }
}
