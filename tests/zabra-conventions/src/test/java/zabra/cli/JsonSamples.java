package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.conventions.ReferencePage.code;
import static zabra.conventions.ReferencePage.names;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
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
            status: -s SERVER --accept=ensemble-fragile,tree-open,purge-off,tls-off,join-open,disk-unguarded,reconfig-off,capacity-disk,server-disk-slow,server-details-unknown,backup-unknown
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
            simulate search: --script move --faults 0 --sample 0
            version:
            """;

    /** These need a process of their own, or have no fixed result. */
    private static final Map<String, String> NOT_RUN =
            Map.of(
                    "dev",
                    "`servers` `console` `directory`",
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
                    "aot",
                    "`cache` `bytes`",
                    "idle",
                    "none");

    private JsonSamples() {}

    /** Returns the fields of each command as Markdown. */
    static Map<String, String> collect(Path home) throws Exception {
        Map<String, String> fields = new HashMap<>(NOT_RUN);
        Files.createDirectory(home.resolve("store"));
        SampleEnsemble ensemble = new SampleEnsemble(home);
        try (ensemble) {
            run(ensemble, WHILE_RUNNING, fields);
        }
        run(ensemble, WHEN_STOPPED, fields);
        return fields;
    }

    private static void run(SampleEnsemble ensemble, String samples, Map<String, String> fields)
            throws IOException {
        for (String sample : samples.lines().toList()) {
            Set<String> names = new LinkedHashSet<>();
            for (String line : ensemble.run(sample.replaceFirst(":", " --json")).lines().toList()) {
                if (line.startsWith("{") && JsonReader.read(line) instanceof Map<?, ?> object) {
                    object.keySet().forEach(name -> names.add(name.toString()));
                }
            }
            assertThat(names).as(sample).isNotEmpty();
            fields.put(sample.substring(0, sample.indexOf(':')), code(names));
        }
    }
}
