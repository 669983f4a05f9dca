package zabra.admin.operations;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.reports.LoadQuery;
import zabra.admin.reports.NextFlags;
import zabra.admin.reports.Reports;
import zabra.admin.reports.ServerFacts;
import zabra.admin.reports.SessionQuery;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;
import zabra.protocol.Paths;

/**
 * How the arguments of an operation follow its path. Their text is empty, or begins with a slash.
 *
 * @param syntax for the reference
 */
public record Arguments<A>(String syntax, Function<A, String> writer, Parser<A> parser) {

    /** Throws {@link IllegalArgumentException} for a malformed value. */
    public interface Parser<A> {
        A parse(String text) throws AdminException;
    }

    /** A page of children. The cursor is 0, or {@code next} of the same server's previous page. */
    public record Page(long cursor, String parent) {}

    static final Arguments<Reports.None> NONE = new Arguments<>("", _ -> "", _ -> Reports.NONE);

    static final Arguments<String> ZNODE =
            new Arguments<>("/PATH", Arguments::ofPath, Arguments::toPath);

    static final Arguments<Long> SERVER =
            new Arguments<>("/N", sid -> "/" + sid, text -> Long.parseLong(value(text)));

    static final Arguments<List<Long>> SERVERS =
            new Arguments<>(
                    "/N[,N…]",
                    sids ->
                            sids.stream()
                                    .map(String::valueOf)
                                    .collect(Collectors.joining(",", "/", "")),
                    text -> Stream.of(value(text).split(",", -1)).map(Long::valueOf).toList());

    static final Arguments<String> CONFIRMATION =
            new Arguments<>(
                    "[/CONFIRMATION]", text -> text.isEmpty() ? "" : "/" + text, Arguments::value);
    static final Arguments<Long> SESSION =
            new Arguments<>("/ID", id -> "/0x" + Long.toHexString(id), Arguments::session);

    static final Arguments<SessionQuery> SESSIONS =
            new Arguments<>(
                    "[/QUERY]",
                    query -> "/" + query.encode(),
                    text -> SessionQuery.parse(value(text)));

    static final Arguments<Page> PAGE =
            new Arguments<>(
                    "/CURSOR/PATH",
                    page -> "/" + page.cursor + ofPath(page.parent),
                    Arguments::page);

    static final Arguments<LoadQuery> LOAD =
            new Arguments<>("/WINDOW[/FILTER]", Arguments::ofLoad, Arguments::load);

    /** A letter for the kind of the backup, and its age in seconds, in seven digits. */
    static final Arguments<ServerFacts.Backup> BACKUP =
            new Arguments<>(
                    "/AGE",
                    backup -> ofAge(backup.continuous() ? 'c' : 's', backup.ageMillis()),
                    text -> new ServerFacts.Backup(age("cs", text), text.startsWith("/c")));

    /** The letter y or n, and the age of that answer in seconds, in seven digits. */
    static final Arguments<ServerFacts.Store> STORE =
            new Arguments<>(
                    "/VERDICT",
                    store -> ofAge(store.restorable() ? 'y' : 'n', store.ageMillis()),
                    text -> new ServerFacts.Store(text.startsWith("/y"), age("yn", text)));

    /** The letter r, and the age of the store's oldest moment in seconds, in seven digits. */
    static final Arguments<Long> REACH =
            new Arguments<>("/AGE", millis -> ofAge('r', millis), text -> age("r", text));

    /** JSON in Base64, because a path cannot hold each character. */
    static final Arguments<NextFlags> FLAGS =
            new Arguments<>("/FLAGS", Arguments::ofFlags, Arguments::flags);

    private static final long AGE_SECONDS_MAX = 9_999_999;

    public A read(String text) throws AdminException {
        try {
            return parser.parse(text);
        } catch (IllegalArgumentException e) {
            throw new AdminException(
                    AdminException.Kind.INVALID, "expected the arguments " + syntax, e);
        }
    }

    private static String value(String text) {
        return text.isEmpty() ? "" : text.substring(1);
    }

    private static String first(String text) {
        return value(text).split("/", 2)[0];
    }

    private static String rest(String text) {
        return value(text).substring(first(text).length());
    }

    private static String ofPath(String path) {
        return path.equals(Paths.ROOT) ? "" : path;
    }

    private static String toPath(String text) {
        return "/" + value(text);
    }

    private static long session(String text) {
        return Long.parseUnsignedLong(text.replaceFirst("^/0x", ""), 16);
    }

    private static Page page(String text) {
        return new Page(
                Integer.toUnsignedLong(Integer.parseUnsignedInt(first(text))), toPath(rest(text)));
    }

    private static String ofLoad(LoadQuery query) {
        return (query.recent() ? "/recent" : "/now")
                + switch (query.filter()) {
                    case NONE -> "";
                    case SESSION -> "/session/" + query.value();
                    case IDENTITY -> "/identity/" + query.value();
                    case PATH -> "/path" + ofPath(query.value());
                };
    }

    private static LoadQuery load(String text) throws AdminException {
        boolean recent = first(text).equals("recent");
        if (!recent && !first(text).equals("now")) {
            throw AdminException.unknownOperation();
        }
        String subject = rest(rest(text));
        return switch (first(rest(text))) {
            case "" -> LoadQuery.all(recent);
            case "session" ->
                    new LoadQuery(
                            recent,
                            LoadQuery.Filter.SESSION,
                            "0x" + Long.toHexString(session(subject)));
            case "identity" -> new LoadQuery(recent, LoadQuery.Filter.IDENTITY, value(subject));
            case "path" -> new LoadQuery(recent, LoadQuery.Filter.PATH, toPath(subject));
            default -> throw AdminException.unknownOperation();
        };
    }

    private static String ofFlags(NextFlags flags) {
        return "/"
                + Base64.getUrlEncoder()
                        .encodeToString(
                                JsonRecords.write(flags)
                                        .toString()
                                        .getBytes(StandardCharsets.UTF_8));
    }

    private static NextFlags flags(String text) {
        try {
            return JsonRecords.read(
                    NextFlags.class,
                    JsonReader.read(
                            new String(
                                    Base64.getUrlDecoder().decode(value(text)),
                                    StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new IllegalArgumentException("not JSON", e);
        }
    }

    private static String ofAge(char letter, long millis) {
        return String.format(
                Locale.ROOT,
                "/%c%07d",
                letter,
                Math.clamp(Math.ceilDiv(millis, 1000), 0, AGE_SECONDS_MAX));
    }

    private static long age(String letters, String text) {
        if (!text.matches("/[" + letters + "]\\d{7}")) {
            throw new IllegalArgumentException("not a letter with an age");
        }
        return Long.parseLong(text.substring(2)) * 1000;
    }
}
