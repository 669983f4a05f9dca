package zabra.cli.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.terminal.Durations;
import zabra.cli.terminal.Subcommand;
import zabra.consensus.quorum.Member;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.tools.certificates.AuthorityStep;
import zabra.tools.certificates.CertificateDirectory;
import zabra.tools.certificates.CertificateDirectory.Entry;
import zabra.tools.certificates.Holder;

/** {@code zabra certificates}. */
@Command(
        name = "certificates",
        description = {
            "Makes an authority, and certificates for servers and clients.",
            "",
            "Each server.N line gets a directory with tls.crt, tls.key and ca.crt. A later run"
                    + " keeps the authority and all keys, and adds what is missing. It needs no"
                    + " zoo.cfg. See docs/security.md."
        },
        footer = {
            "",
            "Examples:",
            "  zabra certificates zoo.cfg certs --client admin --client kafka",
            "  zabra certificates certs --alias 4=zk4.example.com",
            "  zabra certificates certs --renew",
            "  zabra certificates certs --authority add"
        })
public final class CertificatesCommand extends Subcommand {
    @Parameters(
            arity = "1..2",
            paramLabel = "[zoo.cfg] DIRECTORY",
            hideParamSyntax = true,
            description =
                    "The configuration of any member, or a copy. Then the directory of the"
                            + " authority and the certificates.")
    private List<Path> places = new ArrayList<>();

    @Option(
            names = "--client",
            paramLabel = "NAME",
            description = "Make a certificate for this client. Its identity is x509:CN=NAME.")
    private List<String> clients = new ArrayList<>();

    @Option(
            names = "--alias",
            paramLabel = "[N=]HOST",
            description =
                    "Another name or address of all servers, such as a load balancer's, or of"
                            + " server N.")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            defaultValue = "365d",
            converter = Durations.Days.class,
            description = "How long a new certificate is valid (365d).")
    private Duration validity = Duration.ZERO;

    @Option(
            names = "--renew",
            description = "Renew all certificates in the directory. Their keys stay.")
    private boolean renew;

    @Option(
            names = "--authority",
            paramLabel = "STEP",
            description = "Take a step to replace the authority: add, then switch, then remove.")
    private @Nullable AuthorityStep step;

    @Override
    protected int run() throws IOException {
        if (!validity.isPositive()) {
            throw report.usage("--valid must be more than 0");
        }
        if (Files.isRegularFile(directory())
                || (places.size() == 1 && !CertificateDirectory.hasAuthority(directory()))) {
            throw report.usage(
                    "'"
                            + directory()
                            + "' is no directory with an authority. To make a new authority, name a"
                            + " zoo.cfg and then a directory");
        }
        Map<String, Holder> holders = new LinkedHashMap<>();
        if (places.size() == 2) {
            Holder.servers(members(), hosts).forEach(server -> holders.put(server.name(), server));
        }
        for (String name : clients) {
            holders.put(name, Holder.client(name));
        }
        if ((renew || step != null) && !CertificateDirectory.hasAuthority(directory())) {
            throw new IOException(directory() + " has no authority, so there is nothing to renew");
        }
        CertificateDirectory files = new CertificateDirectory(directory(), Instant.now());
        if (places.size() == 1) {
            Holder.withAliases(files.holders(), hosts)
                    .forEach(server -> holders.put(server.name(), server));
        }
        files.holders().forEach(holder -> holders.putIfAbsent(holder.name(), holder));
        if (renew) {
            files.renewAuthority();
        }
        if (step != null) {
            files.take(step);
        }
        List<Entry> entries = new ArrayList<>();
        for (Holder holder : holders.values()) {
            entries.add(files.issue(holder, validity, renew));
        }
        if (step == null && files.hasFaultyAuthority()) {
            report.warn(
                    "strict readers such as LibreSSL refuse the dates of this authority. Add"
                            + " --renew to correct them");
        }
        report.result(
                () ->
                        new JsonObject()
                                .put("authority", JsonRecords.write(files.authority()))
                                .put(
                                        "authorityStep",
                                        files.lastStep().map(AuthorityStep::toString).orElse(null))
                                .put("certificates", entries.stream().map(JsonRecords::write)),
                () -> text(files, entries));
        return 0;
    }

    private Path directory() {
        return places.getLast();
    }

    private List<Member> members() throws IOException {
        try {
            return ConfigReader.ofThisProcess().readMembers(places.getFirst());
        } catch (ConfigException e) {
            throw new IOException(
                    e.getMessage()
                            + (CertificateDirectory.hasAuthority(directory())
                                    ? "\nTo keep the present servers, leave out "
                                            + places.getFirst()
                                    : ""),
                    e);
        }
    }

    private String text(CertificateDirectory files, List<Entry> entries) {
        List<String> lines = new ArrayList<>(List.of(line(files.authority(), "the authority")));
        entries.forEach(each ->
                lines.add(
                        line(
                                each,
                                each.hosts().isEmpty()
                                        ? "x509:" + each.subject()
                                        : String.join(", ", each.hosts()))));
        if (step == null && files.lastStep().isPresent()) {
            lines.add("The replacement of the authority is unfinished.");
        }
        lines.add(advice(files.lastStep().orElse(step)));
        return String.join("\n", lines);
    }

    private String advice(@Nullable AuthorityStep last) {
        return switch (last) {
            case null ->
                    "Give each server and each client only its own directory. Keep "
                            + directory().resolve("ca.key")
                            + " away from the servers.";
            case ADD -> "Give each server its directory. Then go on with --authority switch.";
            case SWITCH ->
                    "First give each client its directory, and let it connect again. Then give each"
                            + " server its directory, and go on with --authority remove.";
            case REMOVE ->
                    "Give each server and each client its directory. Nobody trusts the old"
                            + " authority then.";
        };
    }

    private static String line(Entry entry, String holder) {
        return "%-7s  %s: %s, until %s"
                .formatted(
                        entry.state(),
                        entry.directory(),
                        holder,
                        Instant.ofEpochMilli(entry.endTime()).atZone(ZoneOffset.UTC).toLocalDate());
    }
}
