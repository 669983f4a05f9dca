package zabra.interop.aging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** Collects the samples of a run, and writes them as a table and as a picture. One thread. */
final class Curves {
    private static final List<String> COLOURS = List.of("#0072b2", "#d55e00", "#009e73", "#777777");
    private static final int LEFT = 70;
    private static final int WIDTH = 800;
    private static final int HEIGHT = 120;
    private static final int PANEL = 170;

    private record Key(String process, Quantity quantity) {}

    private final Map<Key, Curve> curves = new LinkedHashMap<>();
    private long lastSecond = 1;

    void add(String process, long second, Map<Quantity, Long> sample) {
        lastSecond = Math.max(lastSecond, second);
        sample.forEach((quantity, value) ->
                curves.computeIfAbsent(
                                new Key(process, quantity),
                                _ -> new Curve(process, quantity, new ArrayList<>()))
                        .points()
                        .add(new Curve.Point(second, value)));
    }

    List<Curve> all() {
        return List.copyOf(curves.values());
    }

    void write(Path directory) throws IOException {
        Files.writeString(directory.resolve("curves.csv"), csv());
        Files.writeString(directory.resolve("curves.svg"), svg());
    }

    private String csv() {
        StringBuilder csv = new StringBuilder("process,quantity,second,value\n");
        for (Curve curve : curves.values()) {
            for (Curve.Point point : curve.points()) {
                csv.append(
                        "%s,\"%s\",%d,%d\n"
                                .formatted(
                                        curve.process(),
                                        curve.quantity().label(),
                                        point.second(),
                                        point.value()));
            }
        }
        return csv.toString();
    }

    private String svg() {
        StringBuilder svg =
                new StringBuilder(
                        """
                        <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="12">
                        <rect width="100%%" height="100%%" fill="white"/>
                        """
                                .formatted(
                                        LEFT + WIDTH + 100, Quantity.values().length * PANEL + 10));
        int top = 25;
        for (Quantity quantity : Quantity.values()) {
            svg.append("<g transform=\"translate(%d %d)\">\n".formatted(LEFT, top));
            panel(svg, quantity);
            svg.append("</g>\n");
            top += PANEL;
        }
        return svg.append("</svg>\n").toString();
    }

    /** The first quarter is grey, because it is not judged. */
    private void panel(StringBuilder svg, Quantity quantity) {
        List<Curve> shown = all().stream().filter(each -> each.quantity() == quantity).toList();
        LongSummaryStatistics range =
                shown.stream()
                        .flatMap(curve -> curve.points().stream())
                        .mapToLong(Curve.Point::value)
                        .summaryStatistics();
        long most = Math.max(1, range.getMax());
        svg.append(
                """
                <rect width="%1$d" height="%3$d" fill="#eeeeee"/>
                <rect width="%2$d" height="%3$d" fill="none" stroke="#999999"/>
                <text y="-6" font-weight="bold">%4$s</text>
                <text x="-5" y="10" text-anchor="end">%5$d</text>
                <text x="-5" y="%3$d" text-anchor="end">0</text>
                <text x="%2$d" y="%3$d" dy="14" text-anchor="end">%6$d s</text>
                """
                        .formatted(WIDTH / 4, WIDTH, HEIGHT, quantity.label(), most, lastSecond));
        for (int i = 0; i < shown.size(); i++) {
            StringBuilder points = new StringBuilder();
            for (Curve.Point point : shown.get(i).points()) {
                double x = (double) WIDTH * point.second() / lastSecond;
                double y = HEIGHT - (double) HEIGHT * point.value() / most;
                points.append(String.format(Locale.ROOT, "%.1f,%.1f ", x, y));
            }
            svg.append(
                    """
                    <polyline points="%1$s" fill="none" stroke="%2$s"/>
                    <text x="%3$d" y="%4$d" fill="%2$s">%5$s</text>
                    """
                            .formatted(
                                    points,
                                    COLOURS.get(i),
                                    WIDTH + 10,
                                    12 + 16 * i,
                                    shown.get(i).process()));
        }
    }
}
