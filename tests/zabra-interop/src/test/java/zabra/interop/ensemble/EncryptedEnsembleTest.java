package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.interop.server.ServerKind.REFERENCE;
import static zabra.interop.server.ServerKind.ZABRA;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.Authority;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/** Servers that speak TLS to one another: ours, and one of the reference. */
final class EncryptedEnsembleTest {
    private static final List<ServerKind> MIXED = List.of(ZABRA, ZABRA, REFERENCE);
    private static final String SPEAK = "sslQuorum";
    private static final String BOTH = "portUnification";

    @TempDir Path directory;

    private ServerOptions stores() throws Exception {
        return stores(Ensemble.quick(), directory);
    }

    /** All have one certificate, for this machine. Its files are written to the directory. */
    static ServerOptions stores(ServerOptions options, Path directory) throws Exception {
        Authority authority = new Authority(directory, "authority");
        Path keys = authority.write("servers.pem", authority.issue("CN=server", 30));
        return options.with("ssl.quorum.keyStore.location", keys.toString())
                .with("ssl.quorum.trustStore.location", authority.trustStore().toString())
                // Names are checked by both kinds.
                .withProperty("zookeeper.fips-mode", "false");
    }

    @Test
    void serversOfBothKindsUnderstandOneAnotherWhoeverLeads() throws Exception {
        ServerOptions options = stores().with(SPEAK, "true");
        try (Ensemble ensemble = Ensemble.startDirect(directory, MIXED, options);
                Load load = new Load(ensemble, Pace.CALM)) {
            Member reference = ensemble.member(3);
            ensemble.makeLeader(reference);
            load.awaitProgress(ensemble.members(), 20, "the time of the reference");
            reference.stop();
            assertThat(ensemble.leader().kind()).isEqualTo(ZABRA);
            // It gets the whole state.
            reference.wipe();
            ensemble.start(reference);
            ensemble.awaitAll();
            load.awaitProgress(ensemble.members(), 20, "our time");
            load.check();
        }
    }

    /** An ensemble of ZooKeeper 3.9 may have such certificates. Zabra gets no key about names. */
    @Test
    void serversOfBothKindsJoinWithWrongNames() throws Exception {
        Authority authority = new Authority(directory, "authority");
        ServerOptions options =
                Ensemble.quick()
                        .with(SPEAK, "true")
                        .with("ssl.quorum.trustStore.location", authority.trustStore().toString());
        List<ServerOptions> each = new ArrayList<>();
        for (int sid = 1; sid <= 3; sid++) {
            Path keys = authority.write(sid + ".pem", authority.issueWithoutHost("CN=zk" + sid));
            each.add(options.with("ssl.quorum.keyStore.location", keys.toString()));
        }
        ServerOptions unchecked = each.get(2).with("ssl.quorum.hostnameVerification", "false");
        try (Ensemble ensemble = Ensemble.startDirect(directory, MIXED, unchecked)) {
            for (int sid = 1; sid <= 2; sid++) {
                Member member = ensemble.member(sid);
                member.stop();
                ensemble.configure(member, each.get(sid - 1));
                ensemble.start(member);
                ensemble.awaitAll();
            }
            ensemble.makeLeader(ensemble.member(3));
            ensemble.member(3).stop();
            assertThat(ensemble.leader().kind()).isEqualTo(ZABRA);
            ensemble.start(ensemble.member(3));
            ensemble.awaitAll();
        }
    }

    /** The way from plain text to TLS alone, one server at a time. */
    @Test
    void tlsIsSwitchedOnWhileClientsWork() throws Exception {
        ServerOptions before = stores();
        List<ServerOptions> steps =
                List.of(
                        before.with(BOTH, "true"),
                        before.with(BOTH, "true").with(SPEAK, "true"),
                        before.with(SPEAK, "true"));
        try (Ensemble ensemble = Ensemble.startDirect(directory, MIXED, before);
                Load load = new Load(ensemble, Pace.CALM)) {
            for (ServerOptions step : steps) {
                for (Member member : ensemble.members()) {
                    member.stop();
                    ensemble.configure(member, step);
                    ensemble.start(member);
                    ensemble.awaitAll();
                    load.awaitProgress(
                            ensemble.members(), 20, member + ", step " + steps.indexOf(step));
                }
            }
            load.check();
        }
    }
}
