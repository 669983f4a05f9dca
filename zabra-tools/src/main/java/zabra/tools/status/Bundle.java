package zabra.tools.status;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import zabra.admin.operations.Operations;
import zabra.admin.reports.Diagnostics;
import zabra.admin.reports.Reports;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.Answer;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.Survey;
import zabra.admin.verdict.Assessment;
import zabra.json.JsonFormat;
import zabra.json.JsonRecords;
import zabra.protocol.Printable;
import zabra.server.telemetry.status.ServerVersion;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.FoundMembers;

/** Writes one zip file for a bug report, with what each member tells about itself. */
public final class Bundle {

    /** What a user must know before sharing the file. */
    public static final String NOTICE =
            "The bundle names hosts, addresses, files and paths of znodes. It has no secrets and no"
                    + " data of znodes. Read it before you share it.";

    /** The files of one server that are missing or incomplete for one reason. */
    public record Gap(String server, List<String> files, String problem) {

        public String text() {
            return Printable.line(
                    String.join(", ", files) + " of server " + server + ": " + problem);
        }
    }

    /** The files of one server, and the names of the others by their problems. */
    private record Folder(
            String name, Map<String, String> files, Map<String, List<String>> missing) {

        void lacks(String file, String problem) {
            missing.computeIfAbsent(problem, _ -> new ArrayList<>()).add(file);
        }

        <R> void add(String file, Answer<R> answer, Function<R, String> text) {
            answer.report()
                    .map(text)
                    .ifPresentOrElse(
                            content -> files.put(file, content),
                            () -> lacks(file, answer.problem()));
        }
    }

    private Bundle() {}

    /**
     * Returns what the bundle lacks. It replaces no file.
     *
     * @param found the result of the client's last search
     */
    public static List<Gap> write(
            Path file, AdminClient servers, FoundMembers found, Assessment assessment)
            throws IOException {
        Map<String, String> entries = new LinkedHashMap<>();
        entries.put("status.txt", StatusText.of(assessment) + "\n");
        entries.put("status.json", json(assessment));
        List<Gap> gaps = new ArrayList<>();
        for (Folder folder :
                Survey.askAll(found.servers(), server -> collect(servers, found, server))) {
            folder.files.forEach(
                    (name, text) -> entries.put("server-" + folder.name + "/" + name, text));
            folder.missing.forEach(
                    (problem, files) -> gaps.add(new Gap(folder.name, files, problem)));
        }
        if (!found.knowsServers()) {
            gaps.add(
                    new Gap(
                            "?",
                            List.of("all files"),
                            "no server tells its members, so there may be more servers"));
        }
        entries.put("index.txt", index(entries.keySet(), gaps));
        save(file, entries);
        return gaps;
    }

    private static Folder collect(AdminClient servers, FoundMembers found, MemberStatus server) {
        long sid = found.isStandalone() ? FoundMembers.STANDALONE_ID : server.sid();
        boolean known =
                sid >= 0
                        && (found.isStandalone() || server.mode() != MemberStatus.Mode.ELSEWHERE)
                        && found.server(sid).equals(Optional.of(server));
        Folder folder =
                new Folder(
                        known ? Long.toString(sid) : server.address(),
                        new LinkedHashMap<>(),
                        new LinkedHashMap<>());
        if (!known || !server.hasAnswered()) {
            folder.lacks(
                    "all files",
                    server.hasAnswered()
                            ? "it is unknown which member it is"
                            : "it " + server.absence());
            return folder;
        }
        Answer<ServerFacts> facts =
                server.facts()
                        .filter(ServerFacts::complete)
                        .map(told -> Answer.of(sid, "", told))
                        .orElseGet(() -> servers.ask(sid, Operations.FACTS.call()));
        folder.add("status.json", facts, Bundle::json);
        if (facts.report().filter(told -> !told.complete()).isPresent()) {
            folder.lacks("a part of status.json", "it could not read its disk or its tree");
        }
        folder.add(
                "threads.txt", servers.ask(sid, Operations.THREADS.call()), Diagnostics.Text::text);
        folder.add("settings.json", servers.ask(sid, Operations.SETTINGS.call()), Bundle::json);
        folder.add(
                "metrics.txt", servers.ask(sid, Operations.METRICS.call()), Diagnostics.Text::text);
        folder.add(
                "events.json",
                servers.ask(sid, Operations.EVENTS.call()).map(Bundle::withoutIdentities),
                Bundle::json);
        Answer<Diagnostics.FileList> files = servers.ask(sid, Operations.FILES.call());
        folder.add("files.json", files, Bundle::json);
        files.report()
                .ifPresent(list ->
                        list.problems()
                                .forEach(problem -> folder.lacks("a part of files.json", problem)));
        return folder;
    }

    /** An identity may be a token, or a password that somebody has typed as a user name. */
    private static Reports.Events withoutIdentities(Reports.Events events) {
        return new Reports.Events(
                events.slow().stream()
                        .map(one ->
                                new Reports.Slow(
                                        anonymous(one.client()),
                                        one.time(),
                                        one.operation(),
                                        one.path(),
                                        one.millis(),
                                        one.stage(),
                                        one.stageMillis()))
                        .toList(),
                events.ended().stream()
                        .map(one ->
                                new Reports.Ended(
                                        anonymous(one.client()),
                                        one.time(),
                                        one.reason(),
                                        one.detail(),
                                        one.lastConnected()))
                        .toList(),
                events.timeline());
    }

    private static Reports.Client anonymous(Reports.Client client) {
        return new Reports.Client(
                client.session(), client.address(), List.of(), client.limitedBy());
    }

    private static String json(Record report) {
        return JsonFormat.INDENTED.write(JsonRecords.write(report)) + "\n";
    }

    private static String index(Set<String> files, List<Gap> gaps) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "Written by Zabra "
                        + ServerVersion.CURRENT.version()
                        + " at "
                        + Instant.now()
                        + ".");
        lines.add(NOTICE);
        lines.add("It has no logs, because a log may name users.");
        lines.add(gaps.isEmpty() ? "\nNothing is missing." : "\nMissing:");
        gaps.forEach(gap -> lines.add("  " + gap.text()));
        lines.add("\nFiles:");
        files.forEach(name -> lines.add("  " + name));
        return String.join("\n", lines) + "\n";
    }

    private static void save(Path file, Map<String, String> entries) throws IOException {
        try {
            Files.createFile(
                    file,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
        } catch (FileAlreadyExistsException e) {
            throw new IOException(file + " exists. Give --bundle the name of a new file", e);
        }
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw new IOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}
