package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.conventions.ReferencePage.code;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.json.JsonReader;

/** Runs the commands with {@code --json}, to find the fields that they print. */
final class JsonSamples {
    /**
     * Each line has a command, a colon and its arguments. Later lines use what earlier ones have
     * made.
     */
    private static final String WHILE_RUNNING =
            """
            server: --check ~/1.cfg
            check: --offline ~/data1
            ensemble: -s SERVER
            create: /app/a one -s SERVER
            set: /app/a two -s SERVER
            get: /app/a -s SERVER
            ls: /app -s SERVER
            watch: /app/a --initial --once -s SERVER
            export: /app -o ~/export -s SERVER
            import: ~/export --to /copy --yes -s SERVER
            delete: /app/a -s SERVER
            undo: /app ~/1.cfg --yes
            top: -s SERVER
            who: /app -s SERVER
            session: list -s SERVER
            limit: -s SERVER
            access: -s SERVER
            reload: ~/1.cfg --dry-run
            certificates: ~/1.cfg ~/certs
            ask: srvr -s SERVER
            backup-key: ~/key
            backup: ~/1.cfg --to ~/store --once
            status: -s SERVER --accept=ensemble-fragile,tree-open,purge-off,tls-off,join-open,disk-unguarded,reconfig-off,capacity-disk,server-disk-slow,server-details-unknown
            backups: ~/store --max-age 1h
            verify: ~/store --max-age 1h
            diff: /app --from ~/store --since 0x100000001
            log: ~/1.cfg --path /app --kind set
            snapshot: ~/data1/version-2/snapshot.0
            bench: write -s SERVER --quiet --connections=1 --znodes=1 --operations=20 --warmup=0
            """;

    private static final String WHEN_STOPPED =
            """
            restore: ~/1.cfg --plan --from ~/store
            rescue: ~/1.cfg --dry-run
            purge: ~/1.cfg
            simulate: --millis 10ms --servers 1
            simulate scoreboard: --seeds 1
            simulate search: --script move --faults 0 --sample 0
            version:
            """;

    /**
     * The reference leaves these out. The brackets name the case, and an exit code other than 0.
     */
    private static final String VARIANTS_WHILE_RUNNING =
            """
            server (TLS): --check ~/1.cfg --set tls.certificate=~/certs/server-1/tls.crt --set tls.key=~/certs/server-1/tls.key --set tls.authority=~/certs/ca.crt
            server (no file, exit 2): --check ~/none.cfg
            status (bundle, exit 1): ~/1.cfg --bundle ~/bundle.zip
            ensemble (plan, exit 1): lead 2 --dry-run -s SERVER
            ensemble (lead): lead 1 -s SERVER
            certificates (no authority, exit 1): ~/1.cfg ~/none --renew
            get (no znode, exit 1): /none -s SERVER
            get (no path, exit 2): -s SERVER
            shell (stat): -s SERVER stat /app
            shell (ACL): -s SERVER getAcl /app
            certificates (new authority): ~/certs --authority add
            canary (summary): --duration=1ms --state ~/canary.json -s SERVER
            access (watch): watch -s SERVER
            """;

    private static final String VARIANTS_WHEN_STOPPED =
            """
            status (no server, exit 2): ~/1.cfg
            reload (no server, exit 1): ~/1.cfg
            check (no data, exit 1): --as data ~/none
            restore (replace): ~/1.cfg --replace --from ~/store --until end
            restore (back): ~/1.cfg --back --dry-run
            """;

    private static final Pattern SAMPLE =
            Pattern.compile(
                    "(?<command>[a-z -]+)(?: \\([^,]+(?:, exit"
                            + " (?<exit>\\d))?\\))?:(?<arguments>.*)");

    /** These need a process of their own, or have no fixed result. */
    private static final Map<String, String> NOT_RUN =
            Map.of(
                    "dev",
                    "`servers` `console` `directory`",
                    "canary",
                    "`event` names the kind of each line, and the last line is the `summary`",
                    "stop",
                    "`pid` `waited`",
                    "shell",
                    "see [the shell](shell.md#json)",
                    "bench crowd",
                    "the figures of the occasion",
                    "bench limit",
                    "`server`",
                    "simulate replay",
                    "`schedule` `rule` `text`",
                    "lock",
                    "only a failure, on standard error",
                    "aot",
                    "`cache` `bytes`");

    /** The objects that each sample has printed, by the text before its colon. */
    private final Map<String, List<Map<?, ?>>> printed = new LinkedHashMap<>();

    JsonSamples(Path home) throws Exception {
        Files.createDirectory(home.resolve("store"));
        SampleEnsemble ensemble = new SampleEnsemble(home);
        try (ensemble) {
            run(ensemble, WHILE_RUNNING);
            run(ensemble, VARIANTS_WHILE_RUNNING);
        }
        run(ensemble, WHEN_STOPPED);
        run(ensemble, VARIANTS_WHEN_STOPPED);
    }

    private void run(SampleEnsemble ensemble, String samples) throws IOException {
        for (String sample : samples.lines().toList()) {
            Matcher parts = SAMPLE.matcher(sample);
            assertThat(parts.matches()).as(sample).isTrue();
            int exitCode = parts.group("exit") == null ? 0 : Integer.parseInt(parts.group("exit"));
            String command = parts.group("command") + " --json" + parts.group("arguments");
            List<Map<?, ?>> objects = new ArrayList<>();
            for (String line : ensemble.run(exitCode, command).lines().toList()) {
                if (line.startsWith("{") && JsonReader.read(line) instanceof Map<?, ?> object) {
                    objects.add(object);
                }
            }
            assertThat(objects).as(sample).isNotEmpty();
            printed.put(sample.substring(0, sample.indexOf(':')), objects);
        }
    }

    /** Returns the outer fields of each sample as Markdown. */
    Map<String, String> names() {
        Map<String, String> fields = new HashMap<>(NOT_RUN);
        printed.forEach((sample, objects) -> {
            Set<String> names = new LinkedHashSet<>();
            objects.forEach(object -> object.keySet().forEach(name -> names.add(name.toString())));
            fields.put(sample, code(names));
        });
        return fields;
    }

    /** Returns a line for each field of each sample, such as {@code get: .path text}. */
    Set<String> fields() {
        Set<String> fields = new TreeSet<>();
        printed.forEach((sample, objects) ->
                objects.stream()
                        .flatMap(object -> JsonFields.of(object).stream())
                        .forEach(field -> fields.add(sample + ": " + field)));
        return fields;
    }

    /** Prints the fields for a new release. The argument is an empty directory. */
    public static void main(String[] args) throws Exception {
        new JsonSamples(Path.of(args[0])).fields().forEach(System.out::println);
    }
}
