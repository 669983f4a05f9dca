package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.ClientSession;
import zabra.client.Operation;
import zabra.client.Reply;
import zabra.client.SessionState;
import zabra.client.ZabraClient;
import zabra.client.recipes.Grant;
import zabra.client.recipes.LeaderElection;
import zabra.protocol.Paths;
import zabra.protocol.Stat;
import zabra.simulator.application.SimulatedDriver;
import zabra.simulator.world.Socket;

/** The cases in which Curator had two leaders, with the real client and three simulated servers. */
final class RecipeScenariosTest {
    private static final String PATH = "/election";

    private final ScriptedEnsemble ensemble = new ScriptedEnsemble(1).serving();
    private final Candidate ann = new Candidate("ann");
    private final Candidate bob = new Candidate("bob");

    private final class Candidate {
        final String name;
        final SimulatedDriver driver;
        final ZabraClient client;
        Reply<Grant> campaign;
        String loss;

        Candidate(String name) {
            this.name = name;
            driver = new SimulatedDriver(ensemble.world(), name, name);
            client =
                    ClientSession.connect(
                            ZabraClient.to("s1,s2,s3").sessionTimeout(Duration.ofSeconds(10)),
                            driver);
            result(client.sync("/"));
        }

        void campaign() {
            campaign = new LeaderElection(client, PATH).campaignAsync(name);
            campaign.thenAccept(grant -> grant.onLost(reason -> loss = reason));
        }

        boolean leads() {
            return campaign.isDone() && campaign.resultNow().isHeld();
        }

        String server() {
            return client.server().orElseThrow().getHostString();
        }

        /** Its requests arrive, but the replies wait. */
        void delayReplies() {
            ensemble.network().cut(server(), name);
        }

        void loseConnection() {
            ensemble.network().sockets().stream()
                    .filter(each -> each.remoteHost().equals(name))
                    .forEach(Socket::abort);
        }
    }

    private <T> T result(Reply<T> reply) {
        ensemble.await("the reply comes", reply::isDone);
        return reply.resultNow();
    }

    private List<String> tickets() {
        result(bob.client.sync(PATH));
        return result(bob.client.children(PATH)).names().stream().sorted().toList();
    }

    private void annLeadsAndBobWaits() {
        ann.campaign();
        result(ann.campaign);
        bob.campaign();
        ensemble.run(500);
    }

    /** CURATOR-460. */
    @Test
    void anIsolatedLeaderIsToldBeforeTheNextOneLeads() {
        annLeadsAndBobWaits();
        ensemble.machines().forEach(server -> ensemble.network().cut("ann", server.name()));
        ensemble.await("ann is told", () -> ann.loss != null);
        assertThat(tickets()).hasSize(2);
        assertThat(result(bob.campaign).fencingNumber())
                .isGreaterThan(ann.campaign.resultNow().fencingNumber());
    }

    @Test
    void aPausedLeaderKnowsOfItsLossWithoutAnyEvent() {
        annLeadsAndBobWaits();
        ann.driver.process().pause(30_000_000);
        result(bob.campaign);
        assertThat(ann.loss).isNull();
        assertThat(ann.leads()).isFalse();
    }

    /** CURATOR-498. */
    @Test
    void aLateReplyToACreateLeavesOneTicket() {
        result(ann.client.create(PATH, null));
        ann.delayReplies();
        ann.campaign();
        ensemble.run(100);
        assertThat(tickets()).hasSize(1);
        Grant grant = result(ann.campaign);
        ensemble.network().mendAll();
        ensemble.run(1_000);
        assertThat(tickets()).containsExactly(Paths.name(grant.guard().path()));
        assertThat(ann.leads()).isTrue();
    }

    @Test
    void aCancelledCampaignRemovesTheTicketOfALostReply() {
        result(ann.client.create(PATH, null));
        ann.delayReplies();
        ann.campaign();
        ensemble.run(100);
        ann.campaign.cancel(false);
        bob.campaign();
        result(bob.campaign);
        assertThat(ann.client.state()).isEqualTo(SessionState.CONNECTED);
    }

    /** CURATOR-504 and CURATOR-620. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 6, 10})
    void aReconnectDuringTheHandoverKeepsTheNewLeadersTicket(int delayMillis) {
        annLeadsAndBobWaits();
        List<String> before = tickets();
        ann.campaign.resultNow().close();
        ann.campaign();
        ensemble.run(delayMillis);
        bob.loseConnection();
        ensemble.run(3_000);
        assertThat(bob.leads()).isTrue();
        assertThat(ann.campaign).isNotDone();
        assertThat(before).contains(Paths.name(bob.campaign.resultNow().guard().path()));
    }

    /** CURATOR-653. */
    @Test
    void anElectionOfTheServersChangesNoTicket() {
        annLeadsAndBobWaits();
        List<String> before = tickets();
        ensemble.leader().kill();
        ann.loseConnection();
        bob.loseConnection();
        ensemble.run(15_000);
        assertThat(tickets()).isEqualTo(before);
        assertThat(ann.leads()).isTrue();
        assertThat(bob.campaign).isNotDone();
    }

    /** CURATOR-171. */
    @Test
    void aLeaderNoticesThatItsTicketWasDeleted() {
        annLeadsAndBobWaits();
        Operation guard = ann.campaign.resultNow().guard();
        result(bob.client.delete(guard.path(), ZabraClient.ANY_VERSION));
        Reply<?> guarded = ann.client.multi(List.of(guard));
        ensemble.run(20);
        assertThat(ann.loss).isEqualTo("the znode of the lock was deleted");
        assertThat(guarded).isCompletedExceptionally();
        result(bob.campaign);
    }

    @Test
    void aCandidateWhoseTicketWasDeletedQueuesAgain() {
        annLeadsAndBobWaits();
        Grant first = ann.campaign.resultNow();
        tickets().stream()
                .map(name -> Paths.child(PATH, name))
                .filter(path -> !path.equals(first.guard().path()))
                .forEach(path -> result(ann.client.delete(path, 0)));
        first.close();
        Grant second = result(bob.campaign);
        assertThat(tickets()).containsExactly(Paths.name(second.guard().path()));
    }

    @Test
    void aLeaderKeepsItsTermWhenItsServerFallsSilent() {
        annLeadsAndBobWaits();
        ensemble.machines().stream()
                .filter(each -> each.name().equals(ann.server()))
                .forEach(server -> server.pause(30_000_000));
        ensemble.run(20_000);
        assertThat(ann.leads()).isTrue();
    }

    @Test
    void aLeaderKeepsItsTermWhileALimitDelaysItsWrites() {
        result(ann.client.create("/batch", null));
        ensemble.complete(
                ensemble.connect(ensemble.leader()).createLimits("batch path=/batch requests=50"));
        annLeadsAndBobWaits();
        List<Reply<Stat>> writes =
                Stream.generate(() -> ann.client.set("/batch", null, -1)).limit(1_000).toList();
        ensemble.run(15_000);
        assertThat(writes.getLast()).isNotDone();
        result(writes.getLast());
        assertThat(ann.leads()).isTrue();
        assertThat(writes.stream().map(write -> write.resultNow().version())).isSorted();
    }
}
