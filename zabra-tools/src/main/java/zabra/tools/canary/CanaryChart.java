package zabra.tools.canary;

import java.time.format.DateTimeFormatter;
import java.util.BitSet;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.bench.canary.Summary;
import zabra.bench.canary.Timeline;
import zabra.bench.load.LatencySummary;
import zabra.protocol.Printable;
import zabra.tools.text.Dates;

/**
 * A run as one SVG: a row of outages for each place, and the latency of writes below. The scale of
 * the latency is fixed, so that two pictures can be compared.
 */
final class CanaryChart {
    private static final int WIDTH = 1_100;
    private static final int LEFT = 200;
    private static final int PLOT = 720;
    private static final int ROW = 24;
    private static final int DECADE = 44;
    private static final int TIME_MARKS = 6;
    private static final int LABEL_CHARACTERS = 28;
    private static final List<String> DECADES =
            List.of("0.1 ms", "1 ms", "10 ms", "100 ms", "1 s", "10 s");
    private static final String RED = "#cf222e";
    private static final String GREY = "#57606a";
    private static final String HEADING = "font-size=\"16\" font-weight=\"bold\"";

    /** SVG breaks no lines, and a verdict may name each server. */
    private static final Pattern HEADING_LINE = Pattern.compile("\\S.{0,79}(?= |$)|\\S{80}");

    private final Formatter out = new Formatter(Locale.ROOT);
    private final Summary run;
    private final Timeline timeline;
    private final double columnWidth;
    private int y = 30;

    private CanaryChart(Summary run, Timeline timeline) {
        this.run = run;
        this.timeline = timeline;
        columnWidth = PLOT * timeline.columnMicros() / (1e3 * Math.max(1, run.durationMillis()));
    }

    static String svg(Summary run, Timeline timeline) {
        return new CanaryChart(run, timeline).draw();
    }

    private String draw() {
        String day = new Dates(DateTimeFormatter.ISO_LOCAL_DATE).text(run.time());
        String title = CanaryText.duration(run.durationMillis()) + " from " + day;
        text(LEFT, y, HEADING, title);
        Matcher line = HEADING_LINE.matcher(CanaryText.verdict(run));
        while (line.find()) {
            y += ROW;
            text(LEFT, y, HEADING, line.group());
        }
        y += 2 * ROW;
        text(LEFT, y - 10, "font-weight=\"bold\"", "times without writes");
        run.places().forEach(this::row);
        for (String name : List.of(Timeline.BROKEN, Timeline.PAUSED)) {
            if (!timeline.marks(name).isEmpty()) {
                row(name, "#f6f8fa", name.equals(Timeline.BROKEN) ? "#8250df" : GREY, "");
            }
        }
        latency();
        times();
        return ("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %s %s\""
                        + " font-family=\"sans-serif\" font-size=\"12\">\n"
                        + "<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>\n%s</svg>\n")
                .formatted(WIDTH, y + 40, out);
    }

    private void row(Summary.Place place) {
        String sum =
                place.outages() == 0
                        ? "none"
                        : place.outages() + ", in all " + CanaryText.duration(place.outageMillis());
        row(place.place(), place.writes() == 0 ? "#f6f8fa" : "#dafbe1", RED, sum);
    }

    private void row(String name, String ground, String colour, String remark) {
        String label =
                name.length() <= LABEL_CHARACTERS
                        ? name
                        : name.substring(0, LABEL_CHARACTERS - 8)
                                + "…"
                                + name.substring(name.length() - 6);
        text(LEFT - 8, y + 14, "text-anchor=\"end\"", label);
        text(LEFT + PLOT + 8, y + 14, "", remark);
        box(0, y, PLOT, ROW - 4, ground);
        BitSet marks = timeline.marks(name);
        for (int from = marks.nextSetBit(0); from >= 0; ) {
            int to = marks.nextClearBit(from);
            box(from * columnWidth, y, Math.max(2, (to - from) * columnWidth), ROW - 4, colour);
            from = marks.nextSetBit(to);
        }
        y += ROW;
    }

    private void latency() {
        y += 36;
        text(LEFT, y - 10, "font-weight=\"bold\"", "latency of writes");
        text(LEFT + PLOT + 8, y + 14, "fill=\"#bf8700\"", "slowest");
        text(LEFT + PLOT + 8, y + 30, "fill=\"#0969da\"", "median");
        y += DECADE * (DECADES.size() - 1);
        for (int i = 0; i < DECADES.size(); i++) {
            box(0, y - i * DECADE, PLOT, 1, "#d0d7de");
            text(LEFT - 8, y - i * DECADE + 4, "text-anchor=\"end\"", DECADES.get(i));
        }
        double width = Math.max(1.5, columnWidth);
        for (Map.Entry<Integer, LatencySummary> each : timeline.latencies().entrySet()) {
            double x = each.getKey() * columnWidth;
            double median = height(each.getValue().p50Micros());
            double slowest = height(each.getValue().maxMicros());
            box(x, y - slowest, width, slowest - median, "#eac54f");
            box(x, y - median - 1, width, 2.5, "#0969da");
        }
    }

    private static double height(double micros) {
        return DECADE * Math.clamp(Math.log10(micros / 100), 0, DECADES.size() - 1);
    }

    private void times() {
        String pattern = run.durationMillis() < 6 * 3_600_000 ? "HH:mm:ss" : "MMM d HH:mm";
        Dates dates = new Dates(DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH));
        for (int i = 0; i <= TIME_MARKS; i++) {
            int x = PLOT * i / TIME_MARKS;
            long time = run.time() + run.durationMillis() * i / TIME_MARKS;
            box(Math.min(x, PLOT - 1), y, 1, 5, GREY);
            text(LEFT + x, y + 20, "text-anchor=\"middle\"", dates.text(time));
        }
    }

    private void box(double x, double top, double width, double height, String colour) {
        out.format(
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"%s\"/>\n",
                LEFT + x, top, Math.clamp(PLOT - x, 1, width), height, colour);
    }

    private void text(int x, int baseline, String attributes, String text) {
        String escaped = Printable.line(text).replace("&", "&amp;").replace("<", "&lt;");
        out.format(
                "<text x=\"%d\" y=\"%d\" %s>%s</text>\n",
                x, baseline, attributes, escaped.replace(">", "&gt;"));
    }
}
