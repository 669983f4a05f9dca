package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart refuses values with which the servers would miss their data or their ensemble. */
@Tag("slow")
final class AdoptionTest {
    private static final String VALUES =
            "{layout: bitnami, scaling: false, user: 1001, networkPolicy: {enabled: true}}";

    /** The objects of a usual release, with the defaults that the API server adds. */
    private static final String BITNAMI =
            """
            apps/v1:
              StatefulSet:
                default:
                  zabra-zookeeper:
                    spec:
                      replicas: 3
                      serviceName: zabra-zookeeper-headless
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
                          dnsPolicy: ClusterFirst
                          automountServiceAccountToken: false
                          containers:
                            - name: zookeeper
                              securityContext: {runAsUser: 1001}
                              volumeMounts: [{mountPath: /scripts/setup.sh}]
                              env:
                                - name: ZOO_SERVERS
                                  value: zabra-zookeeper-0.zabra-zookeeper-headless.default:2888:3888::1
                                - {name: ZOO_TICK_TIME, value: '2000'}
                                - {name: BITNAMI_DEBUG, value: 'yes'}
            v1:
              Service:
                default:
                  zabra-zookeeper:
                    spec:
                      type: ClusterIP
                      sessionAffinity: None
                      ports: [{name: tcp-client, port: 2181, targetPort: client}]
            networking.k8s.io/v1:
              NetworkPolicy:
                default:
                  zabra-zookeeper:
                    spec:
                      ingress:
                        - {ports: [{port: 2181}]}
                        - {ports: [{port: 2888}, {port: 3888}], from: [{podSelector: {}}]}
            """;

    /** A pod of Pravega's operator that has got the chart's labels, and its configuration. */
    private static final String PRAVEGA =
            """
            v1:
              PersistentVolumeClaim: {default: {data-zabra-0: {kind: x}, data-zabra-2: {kind: x}}}
              ConfigMap: {default: {zabra-configmap: {data: {zoo.cfg: "%s"}}}}
              Pod: {default: {'': {items: [{
                metadata: {name: zabra-2, labels: {
                  app: zabra,
                  release: zabra,
                  kind: ZookeeperMember,
                  app.kubernetes.io/name: zabra,
                  app.kubernetes.io/instance: zabra,
                  app.kubernetes.io/component: server}},
                spec: {
                  containers: [{
                    name: zookeeper,
                    command: [/usr/local/bin/zookeeperStart.sh],
                    ports: [{name: admin-server, containerPort: 8080, protocol: TCP}],
                    env: [{name: ENVOY_SIDECAR_STATUS, value: x}]}],
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data-zabra-2}}]}}]}}}
            """
                    .formatted(
                            String.join(
                                    "\\n",
                                    "4lw.commands.whitelist=cons, envi, conf, crst, srvr, stat,"
                                            + " mntr, ruok",
                                    "dataDir=/data",
                                    "standaloneEnabled=false",
                                    "reconfigEnabled=true",
                                    "skipACL=yes",
                                    "metricsProvider.httpPort=7000",
                                    "metricsProvider.className=org.apache.zookeeper.metrics"
                                            + ".prometheus.PrometheusMetricsProvider",
                                    "syncLimit=2",
                                    "snapCount=10000",
                                    "minSessionTimeout=4000",
                                    "maxSessionTimeout=40000",
                                    "autopurge.snapRetainCount=3",
                                    "autopurge.purgeInterval=1",
                                    "dynamicConfigFile=/data/zoo.cfg.dynamic"));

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
        "/scripts/setup.sh, /conf/zoo.cfg, its own zoo.cfg",
        "':2888:', ':2999:', other ports",
        "'{name: data}', '{name: data, labels: {a: b}}', labels on its claims",
        "'spec: {resources', 'spec: {selector: {a: b}, resources', a selector",
        "'dnsPolicy: ClusterFirst', 'unheardOf: 1', pod.unheardOf is 1",
        "'ports: [{port: 2181}]', 'from: [{podSelector: {}}]', networkPolicy.clientsFrom is",
        "'ports: [{port: 2181}]', 'from: [{podSelector: {}}]', networkPolicy.metricsFrom is",
        "'ingress:', 'removed:', networkPolicy.clientsFrom is \"nobody\"",
        "'ingress:', 'policyTypes: [Egress]\n"
                + "          ingress:', networkPolicy.egress is \"nothing\"",
        "'Token: false', 'Token: true', pod.automountServiceAccountToken is set",
        "'BITNAMI_DEBUG, value: ''yes', 'JVMFLAGS, value: ''-Xmx8589934592', heap is 8192 MiB",
        "'BITNAMI_DEBUG, value: ''yes', 'JVMFLAGS, value: ''-Xmx8388608k', heap is 8192 MiB",
        "'port: 3888', 'port: 8080', networkPolicy.extraIngress is",
        "'BITNAMI_DEBUG, value: ''yes', 'JVMFLAGS, value: ''-Dzookeeper.a.password=b', a Secret",
        "component: zookeeper, component: server, but these values select",
        "BITNAMI_DEBUG, ZOO_DATA_LOG_DIR, a dataLogDir",
        "BITNAMI_DEBUG, ZOO_TLS_CLIENT_ENABLE, with TLS",
        "BITNAMI_DEBUG, ZOO_ENABLE_AUTH, auth.usersSecret:",
        "BITNAMI_DEBUG, ZOO_ENABLE_QUORUM_AUTH, auth.jaasSecret:",
        "BITNAMI_DEBUG, ZOO_RECONFIG_ENABLED, scaling: set it to true"
    })
    void aReleaseThatDoesNotFitIsRefused(String usual, String other, String message) {
        refused(BITNAMI.replace(usual, other), VALUES, message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    sessionAffinity: None | loadBalancerSourceRanges: [10.0.0.0/8] | Service.loadBalancerSourceRanges | service: {loadBalancerSourceRanges: [10.0.0.0/8], type: LoadBalancer}, adoption: {accept: [Service.type, networkPolicy]}
                    client, port: 2181 | client, port: 2182 | Service.ports.client.port | service: {ports: {client: 2182}}
                    BITNAMI_DEBUG, value: 'yes' | JVMFLAGS, value: -Djute.maxbuffer=8000000 | jvmFlags.-Djute.maxbuffer | jvmFlags: [-Djute.maxbuffer=8000000]
                    BITNAMI_DEBUG, value: 'yes' | ZOO_HEAP_SIZE, value: '2048' | heap | resources: {limits: {memory: 4Gi}}
                    value: '2000' | value: '3000' | config.tickTime | config: {tickTime: 3000}
                    dnsPolicy: ClusterFirst | volumes: [{name: own, emptyDir: {}}] | pod.volumes.own.emptyDir | extraVolumes: [{name: own, emptyDir: {}}]
                    BITNAMI_DEBUG | OWN | env.OWN.value | adoption: {accept: [env.OWN]}
                    """)
    void aDifferenceIsRefusedByNameUntilTheValuesCoverIt(
            String usual, String other, String name, String cure) {
        String cluster = BITNAMI.replace(usual, other);
        refused(cluster, VALUES, "  " + name + " is ");
        String cured = "{" + cure + ", " + VALUES.substring(1);
        assertThat(Chart.upgradedIn(copy, cluster, cured)).isNotEmpty();
    }

    @Test
    void aReleaseWithLoginsIsRefusedUntilTheValuesSayWhoMustLogIn() {
        String cluster = BITNAMI.replace("BITNAMI_DEBUG", "ZOO_ENABLE_AUTH");
        String others = ", " + VALUES.substring(1);
        refused(cluster, "{auth: {usersSecret: users}" + others, "Set auth.required");
        for (String choice :
                List.of(
                        "{auth: {usersSecret: users, required: true}",
                        "{auth: {usersSecret: users}, adoption: {accept: [requiredLogin]}")) {
            assertThat(Chart.upgradedIn(copy, cluster, choice + others)).isNotEmpty();
        }
    }

    @Test
    void aShorterNameDoesNotReplaceBitnamisEnsemble() {
        String cluster =
                """
                apps/v1: {StatefulSet: {default: {'': {items: [{
                  metadata: {name: long-zookeeper, labels: {
                    app.kubernetes.io/instance: zabra, app.kubernetes.io/component: zookeeper}},
                  spec: {template: {spec: {containers: [{name: zookeeper}]}}}}]}}}}
                """;
        assertThatThrownBy(() ->
                        Chart.upgradedIn(
                                copy, cluster, "{layout: bitnami, fullnameOverride: short}"))
                .hasMessageContaining("start an empty one")
                .hasMessageNotContaining("adoption.accept");
        refused(
                cluster,
                "{layout: bitnami, namespaceOverride: other}",
                "namespaceOverride=default");
    }

    @Test
    void aReleaseWhoseStatefulSetWasDeletedIsRefused() {
        String cluster =
                """
                v1: {Service: {default: {'': {items: [{metadata: {
                  name: zabra-zookeeper-headless,
                  labels: {app.kubernetes.io/component: zookeeper},
                  annotations: {meta.helm.sh/release-name: zabra}}}]}}}}
                """;
        refused(cluster, VALUES, "but not its StatefulSet");
        String ofAnotherRelease = cluster.replace("release-name: zabra", "release-name: other");
        assertThat(Chart.upgradedIn(copy, ofAnotherRelease, VALUES)).isNotEmpty();
    }

    @Test
    void aNewPolicyDoesNotShutOutTheClientsOfALoadBalancer() {
        String cluster =
                BITNAMI.replace("NetworkPolicy:", "Other:").replace("ClusterIP", "LoadBalancer");
        refused(
                cluster,
                "{service: {type: LoadBalancer}, " + VALUES.substring(1),
                "networkPolicy.clientsFrom is \"everybody\"");
    }

    @Test
    void serversThatShareANodeNeedSoftAntiAffinity() {
        String pods =
                "\n"
                        + "v1:\n"
                        + "  Pod: {default: {zabra-zookeeper-0: {spec: {nodeName: a}},"
                        + " zabra-zookeeper-2: {spec: {nodeName: a}}}}";
        String cluster = BITNAMI.replace("\nv1:", pods);
        refused(cluster, VALUES, "sharedNode is \"a\"");
        assertThat(Chart.upgradedIn(copy, cluster, "{antiAffinity: soft, " + VALUES.substring(1)))
                .isNotEmpty();
    }

    @Test
    void aReleaseInAnotherNamespaceIsNotReplacedByAnEmptyOne() {
        String cluster =
                "v1: {Secret: {default: {sh.helm.release.v1.zabra.v0: {metadata: {labels: {status:"
                        + " deployed}}}}}}";
        refused(cluster, VALUES, "Keep the namespaceOverride");
        String withClaim =
                cluster.replace(
                        "{Secret:",
                        "{PersistentVolumeClaim: {default: {data-zabra-zookeeper-0: {kind: x}}},"
                                + " Secret:");
        assertThat(Chart.upgradedIn(copy, withClaim, VALUES)).isNotEmpty();
        assertThat(Chart.upgradedIn(copy, cluster.replace("deployed", "failed"), VALUES))
                .isNotEmpty();
    }

    @Test
    void theAnnotationsAndTheTokenOfTheOperatorsPodsMustBeKept() {
        String cluster =
                PRAVEGA.replace(
                        "{name: zabra-2,",
                        "{name: zabra-2, annotations: {own: a, cni.projectcalico.org/podIP: b},");
        String values = "{layout: pravega, config: {skipACL: 'yes'}%s}";
        refused(cluster, values.formatted(""), "pod.annotations.own is");
        assertThat(Chart.upgradedIn(copy, cluster, values.formatted(", podAnnotations: {own: a}")))
                .isNotEmpty();
        refused(
                PRAVEGA,
                values.formatted(", scaling: false, sidecars: [{name: own, image: a}]"),
                "pod.automountServiceAccountToken is set");
    }

    @Test
    void aSidecarIsKeptAsANativeOne() {
        String last = "value: 'yes'}\n";
        String cluster = BITNAMI.replace(last, last + "- {name: own, image: a}".indent(16));
        refused(cluster, VALUES, "Set sidecars.");
        String cured = "{sidecars: [{name: own, image: a}], " + VALUES.substring(1);
        assertThat(Chart.upgradedIn(copy, cluster, cured)).isNotEmpty();
    }

    @Test
    void limitedEgressStillLetsTheServersReachEachOther() {
        String values = "networkPolicy: {enabled: true, egress: [{ports: [{port: 53}]}]}";
        JsonNode policy =
                Deploy.find(Chart.render(Chart.NEW_CLUSTER, values), "NetworkPolicy", "zabra");
        assertThat(policy.at("/spec/egress/1/to/0/podSelector"))
                .isEqualTo(policy.at("/spec/podSelector"));
    }

    @Test
    void theOperatorsSettingsMustBeKept() {
        refused(PRAVEGA, "layout: pravega", "config.skipACL is");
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
        refused(cluster, "fullnameOverride: zk", "has the ensemble old");
        assertThat(Chart.upgradedIn(copy, cluster.replace("server", "observer"), "")).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "3, true", "5, false"})
    void lostPodsOfTheOperatorDoNotShrinkTheEnsemble(int replicas, boolean accepted) {
        String values =
                "{layout: pravega, replicas: %d, config: {skipACL: 'yes'}}".formatted(replicas);
        if (accepted) {
            assertThat(Chart.upgradedIn(copy, PRAVEGA, values)).isNotEmpty();
        } else {
            refused(PRAVEGA, values, "replicas: does not fit");
        }
    }
}
