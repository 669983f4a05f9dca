package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.limits.RequestLimits;
import zabra.peer.load.EndedSessions;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;

/** Who keeps a session alive, and which of its connections may write, in an ensemble. */
final class EnsembleSessionsTest {
    private static final int TIMEOUT = 2 * Members.TICK;
    private static final int EPHEMERAL = 1;

    private final Members members = Members.three(MemberOptions.DEFAULT);
    private final Members.One leader = members.leader();
    private final Members.One follower = members.followers().get(0);
    private final Members.One other = members.followers().get(1);

    private Members.One server(String name) {
        return name.equals("leader") ? leader : name.equals("follower") ? follower : other;
    }

    private boolean lives(PeerHarness.Client client) {
        return members.leader().harness.peer.tree().sessions().containsKey(client.sessionId);
    }

    private void handOver() {
        leader.harness.peer.resign();
        members.settle();
    }

    private static void ping(PeerHarness.Client client) {
        client.request(-2, OpCode.PING, _ -> {});
    }

    @Test
    void aFollowerKeepsASessionAliveWhileItsClientSpeaks() {
        PeerHarness.Client client = members.connect(follower, null, TIMEOUT);
        for (int i = 0; i < 12; i++) {
            members.pass(TIMEOUT / 3);
            ping(client);
        }
        members.pass(TIMEOUT);
        assertThat(client.transport.closed).isFalse();

        members.pass(3 * TIMEOUT / 2);
        assertThat(lives(client)).isFalse();
        assertThat(client.transport.aborted).isTrue();
        assertThat(follower.harness.peer.replica().sessions().tracker().count()).isZero();
        assertThat(members.connect(other, client, TIMEOUT).sessionId).isZero();
        assertThat(other.harness.warnings)
                .containsExactly("session refused: it is unknown, expired or closed");
    }

    @Test
    void aLateReplyRenewsTheSessionOfAClientThatSendsNoPings() {
        int timeout = 10 * Members.TICK;
        PeerHarness.Client client = members.connect(follower, null, timeout);
        follower.sendsSlowly();
        client.create(1, "/a", "");
        members.pass(4 * Members.TICK);
        follower.arrives();
        members.settle();
        assertThat(client.errors()).containsExactly(ErrorCode.OK);
        members.pass(timeout - Members.TICK);
        assertThat(lives(client)).isTrue();
    }

    @Test
    void aNewLeaderGivesEachSessionItsFullTimeoutOnce() {
        PeerHarness.Client client = members.connect(leader, null, TIMEOUT);
        client.connection.onClosed();
        members.pass(TIMEOUT - 10);
        handOver();
        members.pass(TIMEOUT - 10);
        assertThat(lives(client)).isTrue();
        members.pass(2 * Members.TICK);
        assertThat(lives(client)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "leader, follower",
        "follower, leader",
        "follower, other",
        "follower, follower",
        "leader, leader"
    })
    void onlyTheNewestConnectionWritesAlsoUnderTheNextLeader(String from, String to) {
        PeerHarness.Client old = members.connect(server(from));
        PeerHarness.Client next = members.connect(server(to), old, 30_000);
        handOver();
        old.create(1, "/old", "");
        members.settle();
        next.create(1, "/old", "");
        members.settle();
        assertThat(old.transport.closed).isTrue();
        assertThat(old.frames()).isEmpty();
        assertThat(next.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void aWriteThatReachesTheLeaderAfterTheMoveIsNotExecuted() {
        PeerHarness.Client old = members.connect(follower);
        PeerHarness.Client bystander = members.connect(follower);
        follower.sendsSlowly();
        old.create(1, "/a", "");
        bystander.create(1, "/b", "");
        PeerHarness.Client next = members.connect(other, old, 30_000);
        follower.arrives();
        members.settle();

        next.create(1, "/a", "");
        members.settle();
        assertThat(next.errors()).containsExactly(ErrorCode.OK);
        assertThat(bystander.errors()).containsExactly(ErrorCode.OK);
        assertThat(old.frames()).isEmpty();
        assertThat(old.transport.closed).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"leader, follower", "follower, leader", "follower, follower"})
    void aNewConnectionNeverGetsTheAnswerToAnOldOne(String from, String to) {
        PeerHarness.Client old = members.connect(server(from));
        leader.holdsDisk = follower.holdsDisk = true;
        old.create(1, "/a", "");
        members.settle();
        PeerHarness.Client next = members.connect(server(to), old, 30_000);
        next.create(1, "/a", "");
        members.settle();
        leader.holdsDisk = follower.holdsDisk = false;
        members.settle();
        assertThat(next.errors()).containsExactly(ErrorCode.NODEEXISTS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower"})
    void aLongerTimeoutIsGrantedOnlyWhenTheNextLeaderWouldKnowIt(String at) {
        PeerHarness.Client first = members.connect(server(at), null, TIMEOUT);
        leader.holdsDisk = follower.holdsDisk = true;
        assertThat(members.ask(server(at), first, TIMEOUT).frames())
                .as("the same timeout")
                .hasSize(1);
        PeerHarness.Client abandoned = members.ask(server(at), first, 3 * TIMEOUT);
        PeerHarness.Client longer = members.ask(server(at), first, 3 * TIMEOUT);
        assertThat(longer.frames()).isEmpty();

        leader.holdsDisk = follower.holdsDisk = false;
        members.settle();
        assertThat(abandoned.frames()).isEmpty();
        assertThat(ConnectResponse.read(longer.frames().getFirst()).timeoutMillis())
                .isEqualTo(3 * TIMEOUT);
        leader.holdsDisk = follower.holdsDisk = true;
        assertThat(members.ask(server(at), first, 3 * TIMEOUT).frames())
                .as("it is committed")
                .hasSize(1);

        leader.holdsDisk = follower.holdsDisk = false;
        handOver();
        members.pass(3 * TIMEOUT - 10);
        assertThat(lives(first)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower"})
    void aReturnRenewsTheSession(String at) {
        PeerHarness.Client first = members.connect(leader, null, TIMEOUT);
        members.pass(TIMEOUT - 10);
        members.connect(server(at), first, TIMEOUT).connection.onClosed();
        members.pass(TIMEOUT - 10);
        assertThat(lives(first)).isTrue();
    }

    @Test
    void ofTwoConnectionsThatWaitForTheLeaderTheLaterOneGetsTheSession() {
        PeerHarness.Client first = members.connect(leader);
        follower.sendsSlowly();
        PeerHarness.Client earlier = members.ask(follower, first, 30_000);
        PeerHarness.Client later = members.ask(follower, first, 30_000);
        assertThat(earlier.transport.aborted).isTrue();
        follower.arrives();
        members.settle();
        assertThat(later.frames()).hasSize(1);
        later.create(1, "/a", "");
        members.settle();
        assertThat(later.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void aServerThatLosesItsLeaderDropsClientsThatWaitForASession() {
        PeerHarness.Client first = members.connect(leader);
        follower.sendsSlowly();
        PeerHarness.Client returning = members.ask(follower, first, 30_000);
        PeerHarness.Client fresh = members.ask(follower, null, 30_000);
        members.end(leader);
        assertThat(returning.transport.aborted).isTrue();
        assertThat(fresh.transport.aborted).isTrue();

        follower.arrives();
        members.pass(1_000);
        assertThat(members.connect(follower, first, 30_000).sessionId).isEqualTo(first.sessionId);
    }

    @Test
    void aSessionLivesWhileItsRequestsInFlightKeepItsSocketUnread() {
        PeerHarness.Client client = members.connect(follower, null, 4_000);
        leader.holdsDisk = follower.holdsDisk = other.holdsDisk = true;
        int inFlightMax = RequestLimits.DEFAULT.outstandingPerConnectionMax();
        for (int xid = 1; xid <= inFlightMax; xid++) {
            client.create(xid, "/" + xid, "");
        }
        members.pass(8_000);
        leader.holdsDisk = follower.holdsDisk = other.holdsDisk = false;
        members.pass(100);

        assertThat(client.errors()).hasSize(inFlightMax);
        assertThat(leader.harness.peer.tree().sessions()).containsKey(client.sessionId);
    }

    @Test
    void aClientWaitsATickForALeader() {
        members.end(leader);
        members.end(other);
        PeerHarness.Client client = members.ask(follower, null, 30_000);
        members.pass(Members.TICK - 10);
        assertThat(client.transport.closed).isFalse();
        members.pass(10);
        assertThat(client.transport.aborted).isTrue();
    }

    @Test
    void aClientThatHasSeenMoreIsSentAway() {
        members.connect(leader);
        long last = follower.harness.peer.replica().lastZxid();
        for (long seen : new long[] {last + 1, last}) {
            PeerHarness.Client client = follower.harness.new Client();
            client.send(
                    PeerHarness.connectFrame(
                            new ConnectRequest(0, seen, 30_000, 0, new byte[16], true, false)));
            members.settle();
            assertThat(client.transport.aborted).isEqualTo(seen > last);
        }
        assertThat(follower.harness.told)
                .anyMatch(line -> line.endsWith("saw " + (last + 1) + ", here is " + last));
    }

    @Test
    void onlyTheLeaderExpiresASessionForAnOperator() {
        PeerHarness.Client client = members.connect(follower);
        client.request(1, OpCode.CREATE, PeerHarness.createBody("/e", "", EPHEMERAL));
        members.settle();
        assertThat(follower.harness.peer.replica().expireSession(client.sessionId)).isFalse();
        assertThat(leader.harness.peer.replica().expireSession(client.sessionId + 1)).isFalse();
        assertThat(leader.harness.peer.replica().expireSession(client.sessionId)).isTrue();
        members.settle();
        assertThat(client.transport.aborted).isTrue();
        assertThat(follower.harness.peer.tree().ephemerals(client.sessionId)).isEmpty();
        assertThat(follower.harness.peer.accounting().ended().entries())
                .extracting(EndedSessions.Entry::reason)
                .containsExactly(EndedSessions.Reason.EXPIRED);
    }

    @Test
    void withLocalSessionsAGlobalOneThatHasEndedCannotWrite() {
        Members local = Members.three(new MemberOptions(true, true, false));
        Members.One at = local.follower();
        PeerHarness.Client client = local.connect(at);
        client.request(1, OpCode.CREATE, PeerHarness.createBody("/e", "", EPHEMERAL));
        local.settle();
        at.sendsSlowly();
        client.create(2, "/late", "");
        local.settle();
        local.leader().harness.peer.replica().expireSession(client.sessionId);
        local.settle();
        int znodes = at.harness.peer.tree().znodeCount();
        at.arrives();
        local.settle();
        assertThat(at.harness.peer.tree().znodeCount()).isEqualTo(znodes);
    }

    @Test
    void nobodyReturnsToASessionThatIsBeingClosed() {
        PeerHarness.Client client = members.connect(leader);
        leader.holdsDisk = follower.holdsDisk = true;
        client.request(1, OpCode.CLOSE_SESSION, _ -> {});
        members.settle();
        PeerHarness.Client here = members.ask(leader, client, TIMEOUT);
        PeerHarness.Client there = members.ask(follower, client, TIMEOUT);
        leader.holdsDisk = follower.holdsDisk = false;
        members.settle();
        assertThat(ConnectResponse.read(here.frames().getFirst()).sessionId()).isZero();
        assertThat(ConnectResponse.read(there.frames().getFirst()).sessionId()).isZero();
    }

    @Test
    void aServerThatLeadsAgainAnswersNewSyncsAndKnowsItsOldProposals() {
        PeerHarness.Client lost = members.connect(leader);
        leader.sendsSlowly();
        lost.create(1, "/a", "");
        lost.request(2, OpCode.SYNC, out -> out.writeString("/"));
        members.settle();
        members.end(follower);
        leader.harness.peer.replica().member().zab().abandonRole("a broken link");
        leader.arrives();
        members.pass(3_000);

        // Its history is the longest, so it is elected, and the proposal is committed after all.
        PeerHarness.Client client = members.connect(leader);
        client.request(1, OpCode.SYNC, out -> out.writeString("/"));
        client.create(2, "/a", "");
        members.settle();
        assertThat(client.errors()).containsExactly(ErrorCode.OK, ErrorCode.NODEEXISTS);
    }
}
