package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.interop.server.ServerKind.REFERENCE;
import static zabra.interop.server.ServerKind.ZABRA;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.Await;
import zabra.interop.server.Kdc;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/** Servers that prove to one another by SASL who they are: ours, and one of the reference. */
final class AuthenticatedEnsembleTest {
    private static final List<ServerKind> MIXED = List.of(ZABRA, ZABRA, REFERENCE);
    private static final String JAAS_FILE = "java.security.auth.login.config";

    private static final String ENABLE = "quorum.auth.enableSasl";
    private static final String PROVE = "quorum.auth.learnerRequireSasl";
    private static final String DEMAND = "quorum.auth.serverRequireSasl";

    @TempDir Path directory;

    private ServerOptions passwords(String password) throws IOException {
        return passwords(Ensemble.quick(), directory, password);
    }

    /** Servers with passwords. Their file is written to the directory. */
    static ServerOptions passwords(ServerOptions options, Path directory, String password)
            throws IOException {
        String module = "org.apache.zookeeper.server.auth.DigestLoginModule required ";
        Path jaas =
                Files.writeString(
                        directory.resolve(password + ".conf"),
                        "QuorumServer { "
                                + module
                                + "user_zk=\"s3cret\"; };\nQuorumLearner { "
                                + module
                                + "username=\"zk\" password=\""
                                + password
                                + "\"; };\n");
        return options.withProperty(JAAS_FILE, jaas.toString())
                // The reference knows no passwords otherwise.
                .withProperty("zookeeper.fips-mode", "false");
    }

    static ServerOptions strict(ServerOptions options) {
        return options.with(ENABLE, "true").with(PROVE, "true").with(DEMAND, "true");
    }

    @Test
    void passwordsProveWhoServersAreWhoeverLeads() throws Exception {
        ServerOptions options = strict(passwords("s3cret"));
        try (Ensemble ensemble = Ensemble.startDirect(directory, MIXED, options)) {
            eachKindLeads(ensemble);
        }
    }

    private static void eachKindLeads(Ensemble ensemble) throws Exception {
        Member reference = ensemble.member(3);
        ensemble.makeLeader(reference);
        try (Load load = new Load(ensemble, Pace.CALM)) {
            load.awaitProgress(ensemble.members(), 20, "the time of the reference");
            reference.stop();
            assertThat(ensemble.leader().kind()).isEqualTo(ZABRA);
            ensemble.start(reference);
            ensemble.awaitAll();
            load.awaitProgress(ensemble.members(), 20, "our time");
            load.check();
        }
    }

    @Test
    void aServerWithAWrongPasswordIsKeptOutAndNamed() throws Exception {
        ServerOptions right = strict(passwords("s3cret"));
        List<ServerKind> kinds = Ensemble.all(ZABRA, 3);
        try (Ensemble ensemble = Ensemble.startDirect(directory, kinds, right)) {
            Member stranger = ensemble.member(1);
            stranger.stop();
            ensemble.configure(stranger, strict(passwords("gu3ss")));
            ensemble.start(stranger);
            Await.until(
                    "the others name it",
                    Ensemble.PATIENCE,
                    () ->
                            ensemble.leader()
                                    .log()
                                    .contains("it claims to be server 1; wrong password"));
            Await.until(
                    "it says so itself",
                    Ensemble.PATIENCE,
                    () -> stranger.log().contains("it rejects this server's credentials"));
            assertThat(stranger.serves()).isFalse();
            assertThat(ensemble.leader().log()).doesNotContain("s3cret", "gu3ss");
            stranger.stop();
            ensemble.configure(stranger, right);
            ensemble.start(stranger);
            ensemble.awaitAll();
        }
    }

    @Test
    void ticketsProveWhoServersAre() throws Exception {
        try (Kdc kdc = Kdc.start(directory.resolve("kdc"))) {
            Path[] keytabs = new Path[4];
            for (int id = 1; id <= 3; id++) {
                keytabs[id] = kdc.keytab("zkquorum/zabra-" + id);
            }
            try (Ensemble ensemble =
                    Ensemble.startDirect(directory, MIXED, id -> tickets(kdc, id, keytabs[id]))) {
                eachKindLeads(ensemble);
            }
        }
    }

    private ServerOptions tickets(Kdc kdc, int id, Path keytab) {
        String module =
                """
                 {
                    com.sun.security.auth.module.Krb5LoginModule required
                    useKeyTab=true storeKey=true useTicketCache=false
                    keyTab="%s" principal="zkquorum/zabra-%d@%s";
                };
                """
                        .formatted(keytab, id, Kdc.REALM);
        try {
            Path jaas =
                    Files.writeString(
                            directory.resolve("jaas" + id + ".conf"),
                            "QuorumServer" + module + "QuorumLearner" + module);
            return strict(Ensemble.quick())
                    .with("quorum.auth.kerberos.servicePrincipal", "zkquorum/_HOST")
                    .withProperty("java.security.krb5.conf", kdc.config().toString())
                    .withProperty(JAAS_FILE, jaas.toString());
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** The way from an ensemble that asks nobody to one that asks all, one server at a time. */
    @Test
    void authenticationIsSwitchedOnWhileClientsWork() throws Exception {
        ServerOptions options = passwords("s3cret");
        try (Ensemble ensemble = Ensemble.startDirect(directory, MIXED, options);
                Load load = new Load(ensemble, Pace.CALM)) {
            for (String step : List.of(ENABLE, PROVE, DEMAND)) {
                options = options.with(step, "true");
                for (Member member : ensemble.members()) {
                    member.stop();
                    ensemble.configure(member, options);
                    ensemble.start(member);
                    ensemble.awaitAll();
                    load.awaitProgress(ensemble.members(), 20, step + " of " + member);
                }
            }
            load.check();
        }
    }
}
