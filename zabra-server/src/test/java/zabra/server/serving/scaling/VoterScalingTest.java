package zabra.server.serving.scaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.MembershipRequest;
import zabra.network.http.KubernetesApi;
import zabra.peer.ensemble.Reach;
import zabra.server.config.StatefulSetConfig;

/** Against a server that answers as the API of Kubernetes does. */
class VoterScalingTest {
    private static final StatefulSetConfig SET =
            new StatefulSetConfig("zk", 1, Member.parse(1, "zk-0.zk:2888:3888;2181"), List.of());

    @TempDir Path account;

    private final List<String> asked = new ArrayList<>();
    private final FakeEnsemble ensemble = new FakeEnsemble();
    private HttpServer kubernetes;
    private KubernetesApi api;
    private int status = 200;
    private String spec = "\"replicas\":3";

    @BeforeEach
    void start() throws IOException {
        Files.writeString(account.resolve("namespace"), "fields\n");
        Files.writeString(account.resolve("token"), "secret\n");
        kubernetes =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        kubernetes.createContext("/", this::answer);
        kubernetes.start();
        api = new KubernetesApi("http://127.0.0.1:" + kubernetes.getAddress().getPort(), account);
    }

    @AfterEach
    void stop() {
        kubernetes.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        asked.add(
                exchange.getRequestURI()
                        + " "
                        + exchange.getRequestHeaders().getFirst("Authorization"));
        byte[] text =
                ("{\"kind\":\"Scale\",\"apiVersion\":\"autoscaling/v1\",\"metadata\":{\"name\":\"zk\"},"
                     + "\"spec\":{"
                                + spec
                                + "},\"status\":{\"replicas\":7,\"selector\":\"a=b\"}}")
                        .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, text.length);
        exchange.getResponseBody().write(text);
        exchange.close();
    }

    @Test
    void theNumberIsThatOfTheSpecAndNotOfTheStatus() throws IOException {
        assertThat(api.replicas("zk")).isEqualTo(3);
        assertThat(asked)
                .containsExactly(
                        "/apis/apps/v1/namespaces/fields/statefulsets/zk/scale Bearer secret");
        spec = "";
        assertThat(api.replicas("zk")).isZero();
        status = 403;
        assertThatThrownBy(() -> api.replicas("zk"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("may get statefulsets/scale");
    }

    @Test
    void aMalformedAnswerNeverMeansZeroReplicas() {
        for (String value : List.of("\"3\"", "null", "-1", "1.5", "99999999999", "")) {
            spec = "\"replicas\":" + value;
            assertThatThrownBy(() -> api.replicas("zk")).as(spec).isInstanceOf(IOException.class);
        }
        spec = "\"size\":3";
        assertThatThrownBy(() -> api.replicas("zk")).hasMessageContaining("spec.replicas");
    }

    @Test
    void aProcessOutsideOfAPodSaysSo() {
        assertThatThrownBy(() -> KubernetesApi.ofThisPod(Map.of()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("does not run in a pod");
    }

    @Test
    void onlyALeaderWithoutAnotherChangeAsksAndProposes() {
        try (VoterScaling scaling = new VoterScaling(SET, 1, api, ensemble)) {
            ensemble.leads = false;
            scaling.work();
            ensemble.leads = true;
            ensemble.changes = true;
            scaling.work();
            assertThat(asked).isEmpty();
            ensemble.changes = false;
            scaling.work();
            assertThat(ensemble.proposed).isEmpty();
            spec = "\"replicas\":5";
            scaling.work();
            scaling.work();
            scaling.work();
            assertThat(ensemble.proposed).containsExactly("add server 4", "add server 5");
            status = 500;
            scaling.work();
            assertThat(ensemble.membership.voters()).hasSize(5);
        }
    }

    @Test
    void aServerWhosePodIsDeletedForGoodWaitsUntilItWasRemoved() {
        try (VoterScaling last = new VoterScaling(SET, 3, api, ensemble)) {
            int[] pauses = {0};
            last.awaitRemoval(() -> ++pauses[0] > 0);
            assertThat(pauses[0]).as("its pod comes back").isZero();
            spec = "\"replicas\":1";
            last.awaitRemoval(() -> {
                last.work();
                return ++pauses[0] < 10;
            });
            assertThat(pauses[0]).isEqualTo(1);
            assertThat(ensemble.proposed).containsExactly("remove server 3");
        }
    }

    @Test
    void aServerThatTheLeaderCannotConnectToDoesNotBecomeAVoter() {
        try (VoterScaling scaling = new VoterScaling(SET, 1, api, ensemble)) {
            spec = "\"replicas\":4";
            ensemble.unreachable = Optional.of("its certificate is for another host");
            scaling.work();
            assertThat(ensemble.proposed).isEmpty();
            ensemble.unreachable = Optional.empty();
            scaling.work();
            assertThat(ensemble.proposed).containsExactly("add server 4");
        }
    }

    @Test
    void aRemovalThatTheJudgeDoubtsWaitsForALimitedTime() {
        try (VoterScaling scaling = new VoterScaling(SET, 1, api, ensemble)) {
            spec = "\"replicas\":1";
            ensemble.danger = Optional.of("A disk is slow.");
            for (int round = 0; round < VoterScaling.DANGER_ROUNDS; round++) {
                scaling.work();
            }
            assertThat(ensemble.proposed).isEmpty();

            scaling.work();
            scaling.work();
            assertThat(ensemble.proposed).containsExactly("remove server 3", "remove server 2");
        }
    }

    private static final class FakeEnsemble implements VoterScaling.Ensemble {
        @Override
        public void announce(Member server) {}

        private final List<String> proposed = new ArrayList<>();
        private Membership membership =
                Membership.majority(7, List.of(SET.member(1), SET.member(2), SET.member(3)));
        private boolean leads = true;
        private boolean changes;
        private Optional<String> danger = Optional.empty();
        private Optional<String> unreachable = Optional.empty();

        @Override
        public Reach probe(Member server) {
            return unreachable.map(Reach::failed).orElse(Reach.CONNECTED);
        }

        @Override
        public Optional<String> dangerOf(Membership next) {
            return danger;
        }

        @Override
        public boolean leads() {
            return leads;
        }

        @Override
        public Membership membership() {
            return membership;
        }

        @Override
        public boolean changes() {
            return changes;
        }

        @Override
        public Set<Long> following() {
            return Set.of(2L, 3L, 4L, 5L);
        }

        @Override
        public void propose(ScalingStep step, long version) {
            assertThat(version).isEqualTo(membership.version());
            proposed.add(step.toString());
            membership =
                    new MembershipRequest(step.joiningText(), step.leavingText(), null)
                            .apply(membership, version + 1);
        }
    }
}
