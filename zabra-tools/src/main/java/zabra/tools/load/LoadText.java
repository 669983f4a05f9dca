package zabra.tools.load;

import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.Reports;
import zabra.admin.reports.Reports.Client;
import zabra.admin.reports.Reports.IdentityLoad;
import zabra.admin.reports.Reports.PathLoad;
import zabra.admin.reports.Reports.Rates;
import zabra.admin.reports.Reports.Usage;
import zabra.admin.survey.Answer.Located;
import zabra.admin.survey.EnsembleLoad;
import zabra.admin.survey.Result;
import zabra.admin.survey.Sessions;
import zabra.peer.connection.WaitReason;
import zabra.protocol.Printable;
import zabra.protocol.text.Sizes;
import zabra.tools.text.Dates;
import zabra.tools.text.Table;

/**
 * Prints merged reports as tables.
 *
 * @param rowsMax the length of each table
 * @param byBytes whether tables of load and sizes are sorted by bytes
 */
public record LoadText(int rowsMax, boolean byBytes) {
    private static final Dates TIME =
            new Dates(DateTimeFormatter.ofPattern("MMM dd HH:mm:ss.SSS", Locale.US));
    private static final String ORIGIN = "SERVER|ADDRESS|IDENTITIES";
    private static final String CLIENT = "SESSION|" + ORIGIN;

    private static final int WARNINGS_MAX = 3;

    /** The rates, a name of this length and a session id fit into 80 columns. */
    private static final int NAME_CHARACTERS_MAX = 19;

    /** The live view cuts long lines, and the advice comes last. So the text is wrapped. */
    private static final Pattern LINE = Pattern.compile("\\S.{0,77}(?= |$)|\\S+");

    /** Prints all rows. */
    public static final LoadText WHOLE = new LoadText(Integer.MAX_VALUE, false);

    public List<String> view(Result<EnsembleLoad> result, View view) {
        EnsembleLoad all = result.report();
        EnsembleLoad.Traffic traffic = all.traffic();
        List<List<String>> tables =
                switch (view) {
                    case LOAD ->
                            List.of(
                                    nearLimits(all.capacity(), Math.min(rowsMax, WARNINGS_MAX)),
                                    servers(result),
                                    clients(traffic),
                                    identities(traffic),
                                    paths(traffic.paths(), "PATH"));
                    case CLIENTS -> List.of(clients(traffic), identities(traffic));
                    case PATHS ->
                            List.of(
                                    paths(traffic.paths(), "PATH"),
                                    paths(traffic.subtrees(), "SUBTREE"));
                    case CAPACITY ->
                            List.of(nearLimits(all.capacity(), rowsMax), shares(all.capacity()));
                    case SUBTREES -> subtrees(all.sizes());
                    case SLOW -> List.of(slow(all.events()));
                    case ENDED -> List.of(ended(all.events()));
                    case TIMELINE -> List.of(timeline(all.events()));
                    case LIMITS -> List.of(limits(all.limits()));
                };
        return tables.stream()
                .filter(table -> !table.isEmpty())
                .flatMap(table -> Stream.concat(Stream.of(""), table.stream()))
                .skip(1)
                .toList();
    }

    /** The load of the whole ensemble in one line. */
    public static String summary(EnsembleLoad.Traffic traffic) {
        Rates total = traffic.total();
        String rates =
                rate(total.requests()) + " requests/s, " + rate(total.writes()) + " writes/s";
        String bytes = Sizes.text(total.bytes()) + "/s";
        return "Last " + Math.round(traffic.seconds()) + " s: " + rates + ", " + bytes;
    }

    /** The servers that are missing from a result, and the problems of its limits. */
    public static List<String> warnings(Result<?> result) {
        Record report =
                result.report() instanceof EnsembleLoad all ? all.limits() : result.report();
        List<String> problems =
                report instanceof EnsembleLoad.Limits limits ? limits.problems() : List.of();
        return Stream.concat(Result.missing(result.servers().stream()), problems.stream())
                .map(Printable::line)
                .toList();
    }

    public List<String> who(Sessions.Who who) {
        List<String> lines = new ArrayList<>();
        lines.add(who.path() + state(who) + ". Watches: " + count(who.watcherCount()));
        if (!who.queue().isEmpty()) {
            lines.addAll(
                    table(who.queue(), 0, "ROLE|" + CLIENT + "|SINCE|ZNODE", LoadText::waiter));
            lines.add("");
        }
        List<List<?>> rows = new ArrayList<>();
        if (who.owner() != null) {
            rows.add(List.of("owner", client(who.owner().row(), who.owner())));
        }
        for (Located<Reports.Watch> watch : who.watchers()) {
            rows.add(List.of(watch.row().kind() + " watch", client(watch.row().client(), watch)));
        }
        return rows.isEmpty() ? lines : join(lines, table(rows, 0, "ROLE|" + CLIENT, row -> row));
    }

    private static String state(Sessions.Who who) {
        if (!who.exists()) {
            return " does not exist";
        } else if (who.owner() != null) {
            return " is ephemeral";
        } else if (who.queueLength() == null) {
            return " is not ephemeral, and was not examined as a lock";
        }
        return who.queueLength() > 0
                ? " has a queue of " + count(who.queueLength())
                : " is not ephemeral, and has no queue";
    }

    private static List<?> waiter(Located<Reports.Waiter> waiter) {
        Reports.Waiter row = waiter.row();
        return List.of(
                row.role(), client(row.client(), waiter), TIME.text(row.since()), row.name());
    }

    public List<String> sessions(Sessions.All all) {
        String titles = CLIENT + "|LIMITED BY|TIMEOUT MS|EPHEMERALS|CONNECTED SINCE";
        return table(
                all.sessions(),
                0,
                titles,
                each ->
                        List.of(
                                client(each.row().client(), each),
                                each.row().client().limitedBy().orElse("-"),
                                orDash(each.row().timeoutMillis()),
                                count(each.row().ephemeralCount()),
                                each.row().connectedSince().map(TIME::text).orElse("-")));
    }

    public List<String> session(Located<Reports.Session> session) {
        Reports.Session row = session.row();
        String reasons = row.waitsFor() == null ? "-" : String.join(",", row.waitsFor());
        List<?> cells =
                List.of(
                        client(row.client(), session),
                        orDash(row.timeoutMillis()),
                        count(row.ephemeralCount()),
                        reasons.isEmpty() ? "nothing" : reasons);
        List<String> lines =
                join(
                        table(
                                List.of(row),
                                0,
                                CLIENT + "|TIMEOUT MS|EPHEMERALS|WAITS FOR",
                                _ -> cells),
                        row.ephemerals().stream().map(path -> "  " + path).toList());
        return reasons.contains(WaitReason.LONG_REPLIES.label())
                ? join(
                        lines,
                        List.of(
                                "Many clients read long replies at once, and this client waits in"
                                        + " the queue. "
                                        + FindingKind.SERVER_READ_CROWD.advice()))
                : lines;
    }

    public List<String> limits(EnsembleLoad.Limits all) {
        return table(
                all.limits(),
                0,
                "LIMIT|SERVER|MODE|APPLIES TO|AMOUNTS|SESSIONS|PASSED EARLY",
                LoadText::limit);
    }

    /** The most urgent warnings, each with what to do. */
    private static List<String> nearLimits(EnsembleLoad.Capacity report, int countMax) {
        List<Located<Usage>> warnings =
                report.capacity().stream().filter(each -> each.row().warning()).toList();
        List<String> lines = new ArrayList<>();
        for (Located<Usage> each : warnings.subList(0, Math.min(countMax, warnings.size()))) {
            Usage row = each.row();
            String server = row.replicated() ? "" : " for server " + each.server();
            String text = "Warning" + server + ": " + row.message() + " " + row.advice();
            LINE.matcher(Printable.line(text))
                    .results()
                    .forEach(line -> lines.add((line.start() == 0 ? "" : "  ") + line.group()));
        }
        if (warnings.size() > countMax) {
            lines.add("The view capacity has " + (warnings.size() - countMax) + " more.");
        }
        report.capacityUnknown()
                .forEach(sid -> lines.add("The capacity of server " + sid + " is not known."));
        return lines;
    }

    private List<String> shares(EnsembleLoad.Capacity all) {
        return table(
                all.capacity(), 1, "SHARE|SERVER|WHAT COMES NEAREST TO A LIMIT", LoadText::usage);
    }

    private static List<?> usage(Located<Usage> usage) {
        Usage row = usage.row();
        Object server = row.replicated() ? "all" : usage.server();
        return List.of((int) (100 * row.share()) + "%", server, row.message());
    }

    private List<List<String>> subtrees(Reports.Sizes sizes) {
        return List.of(
                table(
                        sorted(sizes.largest(), Reports.Size::bytes),
                        2,
                        "ZNODES|DATA|LARGEST SUBTREES",
                        row -> List.of(count(row.znodes()), Sizes.text(row.bytes()), row.path())),
                table(
                        sizes.watched(),
                        1,
                        "WATCHES|MOST WATCHED SUBTREES",
                        row -> List.of(count(row.watches()), row.path())));
    }

    private List<String> slow(EnsembleLoad.Events events) {
        return table(
                events.slow(),
                2,
                "TIME|MS|SLOWEST STAGE|CLIENT|REQUEST|" + CLIENT,
                each ->
                        List.of(
                                TIME.text(each.row().time()),
                                count(each.row().millis()),
                                each.row().stage() + " " + count(each.row().stageMillis()),
                                name(each.row().client()),
                                each.row().operation() + " " + each.row().path(),
                                client(each.row().client(), each)));
    }

    /** Ordinary ends come last. */
    private List<String> ended(EnsembleLoad.Events events) {
        return table(
                events.ended().stream()
                        .sorted(Comparator.comparing(each -> each.row().reason().equals("closed")))
                        .toList(),
                0,
                "TIME|CLIENT|SESSION|WHY IT ENDED|" + ORIGIN,
                each ->
                        List.of(
                                TIME.text(each.row().time()),
                                name(each.row().client()),
                                each.row().client().session(),
                                each.row().reason() + ": " + each.row().detail(),
                                origin(each.row().client(), each)));
    }

    private List<String> timeline(EnsembleLoad.Events events) {
        return table(
                events.timeline(),
                0,
                "TIME|SEEN BY|EVENT",
                each -> List.of(TIME.text(each.row().time()), each.server(), each.row().text()));
    }

    private static List<String> servers(Result<?> result) {
        return WHOLE.rates(
                result.servers().stream().filter(each -> each.rates().isPresent()).toList(),
                each -> each.rates().orElseThrow(),
                "SERVER|ADDRESS",
                each -> List.of(each.server(), each.address()));
    }

    private List<String> clients(EnsembleLoad.Traffic traffic) {
        String limits =
                sorted(traffic.clients(), each -> each.row().rates().bytes()).stream()
                        .limit(rowsMax)
                        .flatMap(each -> each.row().client().limitedBy().stream())
                        .map(Printable::line)
                        .distinct()
                        .collect(Collectors.joining(", "));
        String titles = "CLIENT|SESSION|MOSTLY|" + ORIGIN;
        return join(
                rates(traffic.clients(), each -> each.row().rates(), titles, LoadText::busyClient),
                limits.isEmpty() ? List.of() : List.of("* is slowed by a limit: " + limits));
    }

    private static List<?> busyClient(Located<Reports.ClientLoad> load) {
        Reports.ClientLoad row = load.row();
        boolean opens = row.operation().equals("createSession");
        return List.of(
                name(row.client()),
                opens ? "new sessions" : row.client().session(),
                opens ? row.operation() : row.operation() + " " + row.path(),
                origin(row.client(), load));
    }

    /** A short name for narrow terminals: the last identity, with a mark if a limit slows it. */
    private static String name(Client client) {
        List<String> names = client.identities();
        String name =
                (client.limitedBy().isEmpty() ? "" : "*")
                        + Printable.line(
                                names.isEmpty() ? orDash(client.address()) : names.getLast());
        return name.length() <= NAME_CHARACTERS_MAX
                ? name
                : name.substring(0, NAME_CHARACTERS_MAX - 1) + ">";
    }

    private List<String> identities(EnsembleLoad.Traffic all) {
        return rates(all.identities(), IdentityLoad::rates, "IDENTITY", IdentityLoad::identity);
    }

    private List<String> paths(List<PathLoad> rows, String title) {
        return rates(rows, PathLoad::rates, title, PathLoad::path);
    }

    private <T> List<String> rates(
            List<T> rows, Function<T, Rates> rates, String titles, Function<T, ?> cells) {
        return table(
                sorted(rows, row -> rates.apply(row).bytes()),
                4,
                "    REQ/S|  +/-| WRITES/S|  BYTES/S|" + titles,
                row -> List.of(rateCells(rates.apply(row)), cells.apply(row)));
    }

    private static List<String> rateCells(Rates all) {
        String error = Math.round(100 * all.error() / all.requests()) + "%";
        return List.of(rate(all.requests()), error, rate(all.writes()), Sizes.text(all.bytes()));
    }

    private <T> List<T> sorted(List<T> rows, ToDoubleFunction<T> bytes) {
        return byBytes ? EnsembleLoad.descending(rows.stream(), bytes) : rows;
    }

    /** A list among the cells stands for several cells. */
    private <T> List<String> table(
            List<T> rows, int numberColumns, String titles, Function<T, List<?>> cells) {
        Table table = new Table(numberColumns, List.of(titles.split("[|]", -1)));
        rows.stream().limit(rowsMax).forEach(row -> table.add(flat(cells.apply(row)).toList()));
        return join(table.lines(), rows.isEmpty() ? List.of("(none)") : List.of());
    }

    private static Stream<String> flat(Object cell) {
        return cell instanceof List<?> cells
                ? cells.stream().flatMap(LoadText::flat)
                : Stream.of(cell.toString());
    }

    private static List<?> client(Client client, Located<?> place) {
        return List.of(client.session(), origin(client, place));
    }

    private static List<String> origin(Client client, Located<?> place) {
        String names =
                client.identities().stream()
                        .filter(name -> !name.startsWith("ip:"))
                        .collect(Collectors.joining(" "));
        return List.of(orDash(place.server()), orDash(client.address()), orDash(names));
    }

    private static List<?> limit(Located<Reports.Limit> limit) {
        Reports.Limit row = limit.row();
        String scope =
                Stream.of(row.path(), row.identity(), row.address())
                        .filter(text -> text != null && !text.isEmpty())
                        .collect(Collectors.joining(" and "));
        return List.of(
                row.name(),
                limit.server(),
                row.mode(),
                scope + (row.perSession() ? ", per session" : ""),
                String.join(
                        "; ", row.max().keySet().stream().map(key -> amount(row, key)).toList()),
                row.effect().sessions().map(LoadText::count).orElse("-"),
                row.effect().passedEarly().map(LoadText::count).orElse("-"));
    }

    private static String amount(Reports.Limit limit, String key) {
        Number used = limit.used().get(key);
        String unit = key + (used == null ? "/s" : ", " + count(used) + " in use");
        return "%s %s, exceeded %s times"
                .formatted(count(limit.max().get(key)), unit, count(limit.exceeded().get(key)));
    }

    private static String count(Number number) {
        return String.format(Locale.ROOT, "%,.0f", number == null ? 0 : number.doubleValue());
    }

    private static String rate(double rate) {
        return rate > 0 && rate < 10 ? String.format(Locale.ROOT, "%.2f", rate) : count(rate);
    }

    private static String orDash(Object value) {
        return value == null || value.equals("") ? "-" : value.toString();
    }

    private static <T> List<T> join(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
