package zabra.tools.load;

import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.protocol.Printable;
import zabra.server.reports.Answer;
import zabra.server.reports.EnsembleLoad;
import zabra.server.reports.Row;
import zabra.tools.text.Dates;
import zabra.tools.text.Sizes;
import zabra.tools.text.Table;

/**
 * Prints merged reports as tables.
 *
 * @param rowsMax the length of each table
 * @param byBytes whether tables of load and sizes are sorted by bytes
 */
public record LoadText(Row report, int rowsMax, boolean byBytes) {
    private static final Dates TIME =
            new Dates(DateTimeFormatter.ofPattern("MMM dd HH:mm:ss.SSS", Locale.US));
    private static final String ORIGIN = "SERVER|ADDRESS|IDENTITIES";
    private static final String CLIENT = "SESSION|" + ORIGIN;

    private static final int WARNINGS_MAX = 3;

    /** The rates, a name of this length and a session id fit into 80 columns. */
    private static final int NAME_CHARACTERS_MAX = 19;

    /** With all rows. */
    public LoadText(Row report) {
        this(report, Integer.MAX_VALUE, false);
    }

    public List<String> view(View view) {
        List<List<String>> tables =
                switch (view) {
                    case LOAD ->
                            List.of(
                                    new CapacityText(report)
                                            .warnings(Math.min(rowsMax, WARNINGS_MAX)),
                                    servers(),
                                    clients(),
                                    rates("identities", "identity"),
                                    rates("paths", "path"));
                    case CLIENTS -> List.of(clients(), rates("identities", "identity"));
                    case PATHS ->
                            List.of(
                                    rates("paths", "path"),
                                    rates("subtrees", "SUBTREE", row -> List.of(row.text("path"))));
                    case CAPACITY ->
                            List.of(
                                    new CapacityText(report).warnings(rowsMax),
                                    table(
                                            report.rows("capacity"),
                                            1,
                                            "SHARE|SERVER|WHAT COMES NEAREST TO A LIMIT",
                                            CapacityText::cells));
                    case SUBTREES -> subtreeTables();
                    case SLOW -> List.of(slowTable());
                    case ENDED -> List.of(endedTable());
                    case TIMELINE -> List.of(timelineTable());
                    case LIMITS ->
                            List.of(
                                    table(
                                            report.rows("limits"),
                                            0,
                                            "LIMIT|SERVER|MODE|APPLIES TO|AMOUNTS",
                                            LoadText::limit));
                };
        return tables.stream()
                .filter(table -> !table.isEmpty())
                .flatMap(table -> Stream.concat(Stream.of(""), table.stream()))
                .skip(1)
                .toList();
    }

    /** The load of the whole ensemble in one line. */
    public String summary() {
        Row total = report.row("total");
        return "Last "
                + Math.round(report.number("seconds"))
                + " s: "
                + rate(total, "requests")
                + " requests/s, "
                + rate(total, "writes")
                + " writes/s, "
                + Sizes.text(total.number("bytes"))
                + "/s";
    }

    /** What is missing from the report. */
    public List<String> warnings() {
        return Stream.concat(
                        Answer.missing(report),
                        report.list("problems").stream().map(Object::toString))
                .map(Printable::line)
                .toList();
    }

    /** The result of {@link Sessions#who}. */
    public List<String> who() {
        boolean owned = !report.text("owner").isEmpty();
        String state =
                !report.is("exists")
                        ? " does not exist"
                        : owned
                                ? " is ephemeral"
                                : report.text("queueLength").isEmpty()
                                        ? " is not ephemeral, and was not examined as a lock"
                                        : report.number("queueLength") > 0
                                                ? " has a queue of " + count(report, "queueLength")
                                                : " is not ephemeral, and has no queue";
        List<Row> rows =
                join(owned ? List.of(report.row("owner")) : List.of(), report.rows("watchers"));
        return join(
                join(
                        List.of(
                                report.text("path")
                                        + state
                                        + ". Watches: "
                                        + count(report, "watcherCount")),
                        queue()),
                rows.isEmpty()
                        ? List.of()
                        : table(
                                rows,
                                0,
                                "ROLE|" + CLIENT,
                                row ->
                                        join(
                                                List.of(
                                                        row.text("kind").isEmpty()
                                                                ? "owner"
                                                                : row.text("kind") + " watch"),
                                                client(row))));
    }

    private List<String> queue() {
        List<Row> queue = report.rows("queue");
        return queue.isEmpty()
                ? List.of()
                : join(
                        table(
                                queue,
                                0,
                                "ROLE|" + CLIENT + "|SINCE|ZNODE",
                                row ->
                                        join(
                                                join(List.of(row.text("role")), client(row)),
                                                List.of(
                                                        TIME.text((long) row.number("since")),
                                                        row.text("name")))),
                        List.of(""));
    }

    /** The result of {@link Sessions#list}. */
    public List<String> sessions() {
        return table(
                report.rows("sessions"),
                0,
                CLIENT + "|LIMITED BY|TIMEOUT MS|EPHEMERALS|CONNECTED SINCE",
                row ->
                        join(
                                client(row),
                                List.of(
                                        orDash(row.text("limitedBy")),
                                        orDash(row.text("timeoutMillis")),
                                        count(row, "ephemeralCount"),
                                        row.is("connected")
                                                ? TIME.text((long) row.number("connectedSince"))
                                                : "-")));
    }

    /** The result of {@link Sessions#show}. */
    public List<String> session() {
        return join(
                table(
                        List.of(report),
                        0,
                        CLIENT + "|TIMEOUT MS|EPHEMERALS|WAITS FOR",
                        row ->
                                join(
                                        client(row),
                                        List.of(
                                                orDash(row.text("timeoutMillis")),
                                                count(row, "ephemeralCount"),
                                                waitsFor(row)))),
                report.list("ephemerals").stream().map(path -> "  " + path).toList());
    }

    /** Servers of older releases do not say it, and a session may have no connection. */
    private static String waitsFor(Row session) {
        if (session.text("waitsFor").isEmpty()) {
            return "-";
        }
        List<String> reasons = session.list("waitsFor").stream().map(Object::toString).toList();
        return reasons.isEmpty() ? "nothing" : String.join(",", reasons);
    }

    private List<List<String>> subtreeTables() {
        return List.of(
                table(
                        sorted("largest"),
                        2,
                        "ZNODES|DATA|LARGEST SUBTREES",
                        row ->
                                List.of(
                                        count(row, "znodes"),
                                        Sizes.text(row.number("bytes")),
                                        row.text("path"))),
                table(
                        report.rows("watched"),
                        1,
                        "WATCHES|MOST WATCHED SUBTREES",
                        row -> List.of(count(row, "watches"), row.text("path"))));
    }

    private List<String> slowTable() {
        return table(
                report.rows("slow"),
                2,
                "TIME|MS|SLOWEST STAGE|CLIENT|REQUEST|" + CLIENT,
                row ->
                        join(
                                List.of(
                                        time(row),
                                        count(row, "millis"),
                                        row.text("stage") + " " + count(row, "stageMillis"),
                                        name(row),
                                        request(row)),
                                client(row)));
    }

    private List<String> endedTable() {
        return table(
                ended(),
                0,
                "TIME|CLIENT|SESSION|WHY IT ENDED|" + ORIGIN,
                row ->
                        join(
                                List.of(
                                        time(row),
                                        name(row),
                                        row.text("session"),
                                        row.text("reason") + ": " + row.text("detail")),
                                origin(row)));
    }

    private List<String> timelineTable() {
        return table(
                report.rows("timeline"),
                0,
                "TIME|SEEN BY|EVENT",
                row -> List.of(time(row), row.text("server"), row.text("text")));
    }

    private List<String> servers() {
        List<Row> answering =
                report.rows("servers").stream()
                        .filter(row -> row.text("problem").isEmpty())
                        .toList();
        return new LoadText(report)
                .rates(
                        answering,
                        "SERVER|ADDRESS",
                        row -> List.of(row.text("server"), row.text("address")));
    }

    /** Ordinary ends come last. */
    private List<Row> ended() {
        return report.rows("ended").stream()
                .sorted(Comparator.comparing(row -> row.text("reason").equals("closed")))
                .toList();
    }

    private List<String> clients() {
        String limits =
                sorted("clients").stream()
                        .limit(rowsMax)
                        .map(row -> Printable.line(row.text("limitedBy")))
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(", "));
        return join(
                rates("clients", "CLIENT|SESSION|MOSTLY|" + ORIGIN, LoadText::busyClient),
                limits.isEmpty() ? List.of() : List.of("* is slowed by a limit: " + limits));
    }

    private static List<String> busyClient(Row row) {
        boolean opens = row.text("operation").equals("createSession");
        return join(
                List.of(
                        name(row),
                        opens ? "new sessions" : row.text("session"),
                        opens ? row.text("operation") : request(row)),
                origin(row));
    }

    /**
     * A short name for narrow terminals: the last identity, with a mark if a limit slows the
     * client.
     */
    private static String name(Row row) {
        List<?> identities = row.list("identities");
        String name =
                (row.text("limitedBy").isEmpty() ? "" : "*")
                        + Printable.line(
                                identities.isEmpty()
                                        ? orDash(row.text("address"))
                                        : identities.getLast().toString());
        return name.length() <= NAME_CHARACTERS_MAX
                ? name
                : name.substring(0, NAME_CHARACTERS_MAX - 1) + ">";
    }

    private List<String> rates(String table, String key) {
        return rates(table, key.toUpperCase(Locale.ROOT), row -> List.of(row.text(key)));
    }

    private List<String> rates(String table, String titles, Function<Row, List<String>> cells) {
        return rates(sorted(table), titles, cells);
    }

    private List<String> rates(List<Row> rows, String titles, Function<Row, List<String>> cells) {
        return table(
                rows,
                4,
                "    REQ/S|  +/-| WRITES/S|  BYTES/S|" + titles,
                row ->
                        join(
                                List.of(
                                        rate(row, "requests"),
                                        Math.round(
                                                        100
                                                                * row.number("error")
                                                                / row.number("requests"))
                                                + "%",
                                        rate(row, "writes"),
                                        Sizes.text(row.number("bytes"))),
                                cells.apply(row)));
    }

    private List<Row> sorted(String table) {
        return byBytes
                ? EnsembleLoad.descending(report.rows(table).stream(), "bytes")
                : report.rows(table);
    }

    private List<String> table(
            List<Row> rows, int numberColumns, String titles, Function<Row, List<String>> cells) {
        Table table = new Table(numberColumns, List.of(titles.split("[|]", -1)));
        rows.stream().limit(rowsMax).map(cells).forEach(table::add);
        return join(table.lines(), rows.isEmpty() ? List.of("(none)") : List.of());
    }

    private static List<String> client(Row row) {
        return join(List.of(row.text("session")), origin(row));
    }

    private static List<String> origin(Row row) {
        String names =
                row.list("identities").stream()
                        .map(Object::toString)
                        .filter(name -> !name.startsWith("ip:"))
                        .collect(Collectors.joining(" "));
        return List.of(orDash(row.text("server")), orDash(row.text("address")), orDash(names));
    }

    private static List<String> limit(Row row) {
        String scope =
                Stream.of("path", "identity", "address")
                        .map(row::text)
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining(" and "));
        String amounts =
                row.row("max").fields().keySet().stream()
                        .map(key -> amount(row, key))
                        .collect(Collectors.joining("; "));
        return List.of(
                row.text("name"),
                row.text("server"),
                row.text("mode"),
                scope + (row.is("perSession") ? ", per session" : ""),
                amounts);
    }

    private static String amount(Row limit, String key) {
        Row used = limit.row("used");
        return count(limit.row("max"), key)
                + " "
                + key
                + (used.text(key).isEmpty() ? "/s" : ", " + count(used, key) + " in use")
                + ", exceeded "
                + count(limit.row("exceeded"), key)
                + " times";
    }

    private static String request(Row row) {
        return row.text("operation") + " " + row.text("path");
    }

    private static String time(Row row) {
        return TIME.text((long) row.number("time"));
    }

    private static String count(Row row, String name) {
        return String.format(Locale.ROOT, "%,.0f", row.number(name));
    }

    private static String rate(Row row, String name) {
        double rate = row.number(name);
        return rate > 0 && rate < 10 ? String.format(Locale.ROOT, "%.2f", rate) : count(row, name);
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }

    private static <T> List<T> join(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
