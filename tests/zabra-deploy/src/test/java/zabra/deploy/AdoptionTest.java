package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart refuses values with which the servers would miss their data or their ensemble. */
final class AdoptionTest {
    private static final String VALUES = "{layout: bitnami, scaling: false}";
    private static final String BITNAMI =
            """
            apps/v1:
              StatefulSet:
                default:
                  zabra-zookeeper:
                    spec:
                      replicas: 3
                      podManagementPolicy: Parallel
                      selector:
                        matchLabels:
                          app.kubernetes.io/name: zookeeper
                          app.kubernetes.io/instance: zabra
                          app.kubernetes.io/component: zookeeper
                      volumeClaimTemplates:
                        - {metadata: {name: data}, spec: {resources: {requests: {storage: 20Gi}}}}
                      template:
                        spec:
                          containers:
                            - name: zookeeper
                              volumeMounts: [{mountPath: /scripts}]
                              env:
                                - {name: ZOO_SERVERS, value: 'a:2888:3888::1 b:2888:3888::2'}
                                - {name: OTHER, value: 'yes'}
            """;

    @TempDir Path copy;

    private void refused(String cluster, String values, String message) {
        assertThatThrownBy(() -> Chart.upgradedIn(copy, cluster, values))
                .hasMessageContaining(message);
    }

    @Test
    void aUsualReleaseIsAdopted() {
        assertThat(Chart.upgradedIn(copy, BITNAMI, VALUES)).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "replicas: 3, replicas: 1, has 1 servers",
        "20Gi, 8Gi, storage.size: must be as in the claims",
        "name: data, name: data-log, another volume",
        "::1, ::11, another minServerId",
        "/scripts, /conf/zoo.cfg, its own zoo.cfg",
        "component: zookeeper, component: server, but these values select",
        "OTHER, ZOO_DATA_LOG_DIR, a dataLogDir",
        "OTHER, ZOO_TLS_CLIENT_ENABLE, with TLS",
        "OTHER, ZOO_ENABLE_AUTH, auth.usersSecret:",
        "OTHER, ZOO_ENABLE_QUORUM_AUTH, auth.jaasSecret:",
        "OTHER, ZOO_RECONFIG_ENABLED, scaling: set it to true"
    })
    void aReleaseThatDoesNotFitIsRefused(String usual, String other, String message) {
        refused(BITNAMI.replace(usual, other), VALUES, message);
    }

    @Test
    void aClaimThatBitnamiLeftNeedsItsLayout() {
        String cluster =
                """
                v1: {PersistentVolumeClaim: {default: {data-zabra-0:
                  {metadata: {labels: {app.kubernetes.io/component: zookeeper}}}}}}
                """;
        refused(cluster, "", "Set layout=bitnami");
    }

    @Test
    void anEnsembleKeepsItsNameButItsStatefulSetMayBeMadeAgainBesideObservers() {
        String cluster =
                """
                apps/v1: {StatefulSet: {default: {'': {items: [{metadata: {name: old, labels: {
                  helm.sh/chart: zabra-0.2.0,
                  app.kubernetes.io/instance: zabra,
                  app.kubernetes.io/component: server}}}]}}}}
                """;
        refused(cluster, "nameOverride: zk", "has the ensemble old");
        assertThat(Chart.upgradedIn(copy, cluster.replace("server", "observer"), "")).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "3, true", "5, false"})
    void lostPodsOfTheOperatorDoNotShrinkTheEnsemble(int replicas, boolean accepted) {
        String cluster =
                """
                v1:
                  PersistentVolumeClaim: {default: {data-zabra-0: {kind: x}, data-zabra-2: {kind: x}}}
                  Pod: {default: {'': {items: [{
                    metadata: {name: zabra-2, labels: {
                      app.kubernetes.io/name: zabra,
                      app.kubernetes.io/instance: zabra,
                      app.kubernetes.io/component: server}},
                    spec: {containers: [], volumes: [{claimName: data-zabra-2}]}}]}}}
                """;
        String values = "{layout: pravega, replicas: %d}".formatted(replicas);
        if (accepted) {
            assertThat(Chart.upgradedIn(copy, cluster, values)).isNotEmpty();
        } else {
            refused(cluster, values, "replicas: does not fit");
        }
    }
}
