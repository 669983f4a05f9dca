package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.deploy.EntryPoints.Outcome;
import zabra.server.config.LoadedConfig;

/** The image is started as Confluent's {@code cp-zookeeper} is. */
@Tag("slow")
final class ConfluentImageTest {
    private static final String RUN = "etc/confluent/docker/run";
    private static final String TEMPLATE = "etc/confluent/docker/zookeeper.properties.template";
    private static final String CONFIG = "etc/kafka/zookeeper.properties";

    @TempDir Path root;
    private EntryPoints image;

    @BeforeEach
    void install() throws Exception {
        image = new EntryPoints(root);
    }

    @Test
    void aServerAloneNeedsAPort() throws Exception {
        Outcome refused = image.run(RUN);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.said()).contains("ZOOKEEPER_CLIENT_PORT");

        // Kubernetes sets the second one for a service named zookeeper.
        image.with("ZOOKEEPER_CLIENT_PORT", "2181").with("ZOOKEEPER_PORT", "tcp://10.0.0.1:2181");
        Outcome started =
                image.with("KAFKA_OPTS", "-Da=b").with("KAFKA_HEAP_OPTS", "-Xmx1g").run(RUN);
        assertThat(started.code()).as(started.said()).isZero();
        assertThat(started.said())
                .contains("started: server " + root + "/" + CONFIG + "\n", "-Xmx1g -Da=b\n");
        LoadedConfig loaded = image.load(CONFIG);
        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.config().clientPort().port()).isEqualTo(2181);
        assertThat(image.keys(CONFIG)).containsEntry("dataDir", root + "/var/lib/zookeeper/data");
    }

    @Test
    void threeServersAreNumberedInTheirOrder() throws Exception {
        image.with("ZOOKEEPER_CLIENT_PORT", "22181")
                .with("ZOOKEEPER_SERVERS", "zk1:22888:23888;zk2:32888:33888;zk3:42888:43888");
        assertThat(image.run(RUN).said()).contains("needs ZOOKEEPER_SERVER_ID");
        image.with("ZOOKEEPER_GROUPS", "1:2;3").with("ZOOKEEPER_WEIGHTS", "1;1;0");
        assertThat(image.with("ZOOKEEPER_SERVER_ID", "2").run(RUN).code()).isZero();
        var ensemble = image.load(CONFIG).config().ensemble().orElseThrow();
        assertThat(ensemble.sid()).isEqualTo(2);
        assertThat(image.keys(CONFIG))
                .containsEntry("server.3", "zk3:42888:43888")
                .containsEntry("group.2", "3")
                .containsEntry("weight.3", "0")
                .containsEntry("initLimit", "10")
                .containsEntry("syncLimit", "5");
    }

    @Test
    void theLogAndJmxHaveVariablesOfTheirOwn() throws Exception {
        image.program("hostname", "#!/bin/sh\necho 10.0.0.5 10.0.1.5\n");
        image.with("ZOOKEEPER_CLIENT_PORT", "2181")
                .with("ZOOKEEPER_LOG4J_ROOT_LOGLEVEL", "WARN")
                .with("ZOOKEEPER_LOG4J_LOGGERS", "org.apache.zookeeper=DEBUG")
                .with("KAFKA_JMX_PORT", "9999");
        assertThat(image.run(RUN).said())
                .contains(
                        "image: ZOOKEEPER_LOG4J_LOGGERS has no effect",
                        "-Dzabra.log.level=WARN ",
                        "jmxremote.authenticate=false ",
                        "jmxremote.port=9999 ",
                        "jmxremote.rmi.port=9999 ",
                        "-Djava.rmi.server.hostname=10.0.0.5\n");
        assertThat(
                        image.with("KAFKA_JMX_OPTS", "-Dmine=1")
                                .with("KAFKA_JMX_HOSTNAME", "zk1")
                                .run(RUN)
                                .said())
                .contains("-Dmine=1 ", "jmxremote.port=9999 ", "-Djava.rmi.server.hostname=zk1\n")
                .doesNotContain("authenticate");
    }

    @Test
    void twoProgramsOfKafkaAreThere() throws Exception {
        image.program("zkCli.sh", "#!/bin/sh\necho \"asked: $*\" >&2\n");
        assertThat(image.run("usr/local/bin/zookeeper-shell", "zk1:2181/app", "ls", "/").said())
                .isEqualTo("asked: -server zk1:2181/app ls /\n");
        assertThat(image.run("usr/local/bin/cub", "zk-ready", "zk1:2181", "9"))
                .isEqualTo(new Outcome(0, "asked: -server zk1:2181 -waitforconnection ls /\n"));
        image.program("zkCli.sh", "#!/bin/sh\nexec sleep 60\n");
        assertThat(image.run("usr/local/bin/cub", "zk-ready", "zk1:2181", "0.1"))
                .isEqualTo(new Outcome(1, "cub: no server of zk1:2181 serves within 0.1 s\n"));
        assertThat(image.run("usr/local/bin/cub", "kafka-ready", "1", "9").said())
                .startsWith("Usage: cub zk-ready ");
    }

    @Test
    void eachVariableBecomesItsKey() throws Exception {
        List<String> lines =
                Files.readAllLines(Deploy.path("image/root/etc/confluent/docker/keys"));
        Set<String> keys = new TreeSet<>();
        for (String line : lines) {
            String[] names = line.split(" ", 2);
            image.with("ZOOKEEPER_" + names[0], "value of " + names[1]);
            keys.add(names[1]);
        }
        assertThat(image.run(RUN).code()).isZero();
        assertThat(keys).hasSameSizeAs(lines);
        for (String key : keys) {
            assertThat(image.keys(CONFIG)).containsEntry(key, "value of " + key);
        }
        assertThat(image.keys(CONFIG))
                .containsKeys("tickTime", "4lw.commands.whitelist", "ssl.quorum.keyStore.password");
        // What ZooKeeper's image passes on although no server uses it is told as a warning.
        assertThat(image.keys(CONFIG)).containsKeys("traceFile", "ssl.context.supplier.class");
    }

    @Test
    void theShellTakesKafkasLoginAndTlsFile() throws Exception {
        image.program("zkCli.sh", "#!/bin/sh\necho $CLIENT_JVMFLAGS $3 $5; cat $4\n");
        Files.writeString(
                image.path("tls"),
                "zookeeper.ssl.client.enable=true\nzookeeper.ssl.keystore.location=/keystore\n");
        image.with("KAFKA_OPTS", "-javaagent:a.jar -Djava.security.auth.login.config=j");
        assertThat(
                        image.run(
                                        "usr/local/bin/zookeeper-shell",
                                        "zk:1",
                                        "-zk-tls-config-file",
                                        "tls",
                                        "ls")
                                .said()
                                .lines())
                .containsExactly(
                        "-Djava.security.auth.login.config=j -client-configuration ls",
                        "zookeeper.client.secure=true",
                        "zookeeper.ssl.keyStore.location=/keystore");
    }

    @Test
    void kafkasVariablesKeepTheirOrder() throws Exception {
        Files.writeString(image.path("mine"), "clientPort=1\n");
        image.with("EXTRA_ARGS", "-name zookeeper -loggc\n-Dn=7 -Dall=*")
                .with("KAFKA_OPTS", "-Dn=6")
                .with("KAFKA_LOG4J_OPTS", "-Dn=5")
                .with("KAFKA_JMX_OPTS", "-Dn=4")
                .with("KAFKA_GC_LOG_OPTS", "-Dn=3")
                .with("KAFKA_JVM_PERFORMANCE_OPTS", "-Dn=2")
                .with("KAFKA_HEAP_OPTS", "-Dn=1");
        assertThat(image.run("usr/local/bin/zookeeper-server-start", "mine").said())
                .contains(
                        "started: server " + root + "/mine\n",
                        " -Dn=1 -Dn=2 -Dn=3 -Dn=4 -Dn=5 -Dn=6 -Dn=7 -Dall=*\n");
    }

    @Test
    void theLogNamesUnusedVariablesWithoutTheirValues() throws Exception {
        image.with("ZOOKEEPER_CLIENT_PORT", "2181")
                .with("ZOOKEEPER_PORT", "tcp://10.0.0.1:2181")
                .with("ZOOKEEPER_SERVICE_HOST", "10.0.0.1")
                .with("ZOOKEEPER_PASSWORD", "s3cr3t")
                .with("KAFKA_DEBUG", "s3cr3t")
                .with("JVMFLAGS", "s3cr3t");
        assertThat(image.run(RUN).said())
                .contains(
                        "variables: ZOOKEEPER_PASSWORD\n",
                        "variables: KAFKA_DEBUG\n",
                        "JVMFLAGS has no effect")
                .doesNotContain("s3cr3t");
    }

    @Test
    void aLoginInTheTemplateIsNeverDropped() throws Exception {
        Path template = image.path(TEMPLATE);
        String login = "sessionRequireClientSASLAuth=true\n";
        String jinja = "clientPort={{ env['PORT'] }}\n";
        Files.writeString(template, login);
        assertThat(image.with("ZOOKEEPER_CLIENT_PORT", "2181").run(RUN).code()).isZero();
        assertThat(image.keys(CONFIG)).containsEntry("sessionRequireClientSASLAuth", "true");
        Files.writeString(template, jinja);
        assertThat(image.run(RUN).said()).contains("template has no effect", "started: ");
        Files.writeString(template, jinja + login);
        assertThat(image.run(RUN).said())
                .contains("may require logins")
                .doesNotContain("started: ");
    }

    @Test
    void aTemplateThatTurnsALoginOffDoesNotPreventTheStart() throws Exception {
        Files.writeString(
                image.path(TEMPLATE), "a={{ b }}\nquorum.auth.learnerRequireSasl=false\n");
        assertThat(image.with("ZOOKEEPER_CLIENT_PORT", "2181").run(RUN).code()).isZero();
    }

    @Test
    void aTemplateCannotLeaveDataBehind() throws Exception {
        Files.writeString(image.path(TEMPLATE), "dataDir=" + root + "/other\n");
        assertThat(image.with("ZOOKEEPER_CLIENT_PORT", "2181").run(RUN).code()).isZero();
        Path files = Files.createDirectories(image.path("var/lib/zookeeper/data/version-2"));
        Files.createFile(files.resolve("snapshot.0"));
        assertThat(image.run(RUN).said()).contains("there is data in").doesNotContain("started: ");
    }

    @Test
    void aMountedFileWithALoginIsNotOverwritten() throws Exception {
        // A mounted file cannot be replaced.
        image.program("mv", "#!/bin/sh\n[ \"$1\" != -f ] && exec /bin/mv \"$@\"\n");
        Files.writeString(image.path(CONFIG), "sessionRequireClientSASLAuth=true\n");
        assertThat(image.with("ZOOKEEPER_CLIENT_PORT", "2181").run(RUN).said())
                .contains("may require logins")
                .doesNotContain("started: ");
        assertThat(image.keys(CONFIG)).containsKey("sessionRequireClientSASLAuth");
    }
}
