package zabra.simulator;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Membership;
import zabra.simulator.machine.Machine;

/**
 * The seeds give each option of the peer and of consensus several values, or this test says why
 * not.
 */
final class VariedSettingsTest {
    private static final int SEEDS = 200;

    private static final String LARGE = "no simulated request is that large";
    private static final String MANY = "a seed has too few servers to reach it";
    private static final String CONSTANT = "no key changes it";
    private static final String MODEL = "the model of the tree knows only this value";

    private static final Map<String, String> FIXED =
            Map.ofEntries(
                    entry(
                            "ZabOptions.preference",
                            "the faults of a seed set it, at a start or by a reload"),
                    entry(
                            "Reconfig.multiAddress",
                            "the line of a simulated server has one address"),
                    entry("ElectionOptions.multiAddress", "the same"),
                    entry("ElectionOptions.redialMinMillis", CONSTANT),
                    entry("ElectionOptions.redialMaxMillis", CONSTANT),
                    entry("ElectionOptions.unknownServersMax", MANY),
                    entry("StrangerOptions.max", MANY),
                    entry("LinkOptions.linksMax", MANY),
                    entry("LinkOptions.messageBytesMax", LARGE),
                    entry("PrepareOptions.txnBytesMax", LARGE),
                    entry("RequestLimits.maxFrameBytes", LARGE),
                    entry("RequestLimits.outstandingPerConnectionMax", CONSTANT),
                    entry("MemoryLimits.identityBytesMax", LARGE),
                    entry("MemoryLimits.multiReadOpsMax", "the model answers every multiRead"),
                    entry(
                            "Options.keeper",
                            "some clients of each seed may send ClickHouse's requests"),
                    entry("PrepareOptions.extendedTypes", MODEL),
                    entry("TreeOptions.extendedTypes", MODEL),
                    entry("TreeOptions.emulate353Ttl", MODEL),
                    entry(
                            "PrepareOptions.digest",
                            "the rules compare the servers by their digests"),
                    entry("TreeOptions.digest", "the same"),
                    entry("StartOptions.digests", "the same"),
                    entry("TxnLogOptions.forceSync", "without syncs, a power failure loses writes"),
                    entry("RecoveryOptions.trustEmpty", "an operator sets it for one start"),
                    entry("RecoveryOptions.autocreate", "the operator of a seed draws it"),
                    entry("RecoveryOptions.needsBothDirectories", "the same"));

    /** The values of each option, by its record and its name. */
    private static final Map<String, Set<Object>> VALUES = new TreeMap<>();

    private static final Set<String> RECORDS = new HashSet<>();

    @BeforeAll
    static void drawSeeds() throws ReflectiveOperationException {
        for (long seed = 1; seed <= SEEDS; seed++) {
            for (Machine machine : new Simulation(SimulationOptions.of(seed)).machines()) {
                collect(machine.settings());
                collect(machine.startOptions());
                VALUES.computeIfAbsent("Tuning.shortRepliesWait", _ -> new HashSet<>())
                        .add(machine.options().tuning().shortRepliesWait());
            }
        }
    }

    private static void collect(Record options) throws ReflectiveOperationException {
        RECORDS.add(options.getClass().getSimpleName() + ".java");
        for (RecordComponent component : options.getClass().getRecordComponents()) {
            Object value = component.getAccessor().invoke(options);
            if (value instanceof Record part && !(value instanceof Membership)) {
                collect(part);
            } else if (value != null) {
                String name = options.getClass().getSimpleName() + "." + component.getName();
                VALUES.computeIfAbsent(name, _ -> new HashSet<>()).add(value);
            }
        }
    }

    @Test
    void eachOptionVariesOrHasAReason() {
        assertThat(VALUES.keySet().stream().filter(name -> VALUES.get(name).size() == 1))
                .as("options with one value. Draw them in Tuning or LiveSettings, or give a reason")
                .containsExactlyInAnyOrderElementsOf(FIXED.keySet());
    }

    @Test
    void eachRecordOfOptionsReachesTheSimulatedServers() throws IOException {
        for (String module : Set.of("zabra-peer", "zabra-consensus", "zabra-tree")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main"))) {
                assertThat(
                                files.map(file -> file.getFileName().toString())
                                        .filter(name -> name.endsWith("Options.java")))
                        .as("add the record to ServerSettings")
                        .isNotEmpty()
                        .isSubsetOf(RECORDS);
            }
        }
    }
}
