package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.bench.canary.Event;
import zabra.interop.server.Await;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.tools.canary.CanaryRun;
import zabra.tools.canary.CanaryText;
import zabra.tools.canary.StateFile;
import zabra.tools.connect.Connector;

/**
 * An ensemble of three grows to five and shrinks to three again, and each time other servers are
 * left, while servers are killed. {@code -Dinterop.rounds=20} says how often, {@code
 * -Dinterop.server=reference} tries ZooKeeper, {@code -Dinterop.mixed=2} makes the last two servers
 * those of the other product.
 */
@Tag("soak")
class MemberReplacementTest {
    private static final int SESSION_MILLIS = 30_000;
    private static final int SERVERS = 5;
    private static final int SIZE = 3;
    private static final Pattern LINE = Pattern.compile("server\\.(\\d+)=\\S+");
    private static final int CANARY_RATE = 500;

    @TempDir Path directory;

    private final SplittableRandom random = new SplittableRandom(Long.getLong("interop.seed", 1));
    private Ensemble ensemble;
    private ZooKeeperAdmin admin;
    private int kills;

    private static List<ServerKind> kinds() {
        List<ServerKind> kinds = new ArrayList<>(Ensemble.all(ServerKind.underTest(), SERVERS));
        for (int i = SERVERS - Integer.getInteger("interop.mixed", 0); i < SERVERS; i++) {
            kinds.set(
                    i,
                    ServerKind.underTest() == ServerKind.ZABRA
                            ? ServerKind.REFERENCE
                            : ServerKind.ZABRA);
        }
        return kinds;
    }

    @Test
    void allServersAreReplacedAgainAndAgain() throws Exception {
        ensemble = Ensemble.startChanging(directory, kinds(), SIZE, Ensemble.quick().unsynced());
        try {
            Load load = replaceUnderTheCanary();
            // The trees of the servers are equal only after the canary has stopped writing.
            System.out.println(load.check());
        } finally {
            ensemble.close();
        }
    }

    private Load replaceUnderTheCanary() throws Exception {
        try (CanaryRun canary = startCanary()) {
            admin = new ZooKeeperAdmin(ensemble.connectString(), SESSION_MILLIS, _ -> {});
            admin.addAuthInfo("digest", ServerOptions.SUPER_AUTH.getBytes(StandardCharsets.UTF_8));
            Load load = new Load(ensemble, Pace.BUSY);
            int rounds = Integer.getInteger("interop.rounds", 1);
            for (int round = 1; round <= rounds; round++) {
                round();
                System.out.println(
                        "round "
                                + round
                                + ": "
                                + members().keySet()
                                + ", led by "
                                + ensemble.leader().id()
                                + "; "
                                + kills
                                + " kills; longest time without a write "
                                + canary.summary().at().application().longestOutageMillis()
                                + " ms");
            }
            // All are asked for what was written.
            for (Member member : ensemble.members()) {
                if (!member.isAlive()) {
                    startJoiner(member);
                }
            }
            ensemble.awaitAll();
            assertThat(canary.summary().at().application().writes()).isPositive();
            assertThat(canary.summary().isBroken()).isFalse();
            admin.close();
            return load;
        }
    }

    private CanaryRun startCanary() throws IOException {
        List<String> servers = ensemble.ports().stream().map(port -> "127.0.0.1:" + port).toList();
        return CanaryRun.start(
                new Connector(Socket::new, false, Optional.empty()),
                StateFile.open(directory.resolve("canary.json"), "/canary", servers),
                CANARY_RATE,
                event -> {
                    if (event instanceof Event.Broken) {
                        System.out.println(CanaryText.of(event));
                    }
                });
    }

    /** Two servers join, and two others leave; the leader is one of them. */
    private void round() throws Exception {
        Map<Integer, String> before = members();
        assertThat(before).hasSize(SIZE);
        for (Member member : ensemble.members()) {
            if (!before.containsKey(member.id())) {
                startJoiner(member);
                member.awaitServing(Ensemble.PATIENCE);
                kill(before.keySet());
                change(line(member), null);
            }
        }
        assertThat(members()).hasSize(SERVERS);
        int leader = ensemble.leader().id();
        List<Integer> others = new ArrayList<>(before.keySet());
        others.removeIf(sid -> sid == leader);
        int other = others.get(random.nextInt(others.size()));
        int last = before.containsKey(leader) ? leader : others.getFirst();
        for (int leaving : other == last ? others.subList(0, 2) : List.of(other, last)) {
            kill(members().keySet());
            change(null, Integer.toString(leaving));
            ensemble.members().get(leaving - 1).stop();
        }
    }

    private void startJoiner(Member member) throws Exception {
        Map<Integer, String> known = members();
        known.put(member.id(), line(member));
        ensemble.startJoiner(member, known.values());
    }

    private final Map<Integer, String> lines = new TreeMap<>();

    private String line(Member member) {
        String first = ensemble.joiner(member.id());
        return lines.getOrDefault(member.id(), first);
    }

    /** The lines of the members, by their numbers. */
    private Map<Integer, String> members() throws Exception {
        Map<Integer, String> members = new TreeMap<>();
        Await.until(
                "the members are known",
                Ensemble.PATIENCE,
                () -> {
                    members.clear();
                    Matcher line =
                            LINE.matcher(
                                    new String(
                                            admin.getConfig(false, new Stat()),
                                            StandardCharsets.UTF_8));
                    while (line.find()) {
                        members.put(Integer.parseInt(line.group(1)), line.group());
                    }
                    return true;
                });
        lines.putAll(members);
        return members;
    }

    /** Kills one of these servers, and starts it again. The others are a quorum. */
    private void kill(Set<Integer> ids) {
        List<Member> candidates =
                ensemble.members().stream().filter(member -> ids.contains(member.id())).toList();
        candidates.forEach(member -> member.awaitServing(Ensemble.PATIENCE));
        Member member = candidates.get(random.nextInt(candidates.size()));
        member.kill();
        ensemble.start(member);
        kills++;
    }

    /** Asks until the members are so: a request may be lost with its leader, or come too early. */
    private void change(String joining, String leaving) {
        Await.until(
                "add " + joining + ", remove " + leaving,
                Ensemble.PATIENCE,
                () -> {
                    Map<Integer, String> now = members();
                    boolean joined =
                            joining == null
                                    || now.values().stream()
                                            .anyMatch(line ->
                                                    line.split("=", 2)[0].equals(
                                                            joining.split("=", 2)[0]));
                    boolean left = leaving == null || !now.containsKey(Integer.parseInt(leaving));
                    if (joined && left) {
                        return true;
                    }
                    try {
                        admin.reconfigure(joining, leaving, null, -1, new Stat());
                    } catch (KeeperException e) {
                        return false;
                    }
                    return false;
                });
    }
}
