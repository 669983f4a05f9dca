package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.exchange.Extensions;
import zabra.peer.limits.RequestLimits;
import zabra.peer.port.SaslExchange;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.tree.session.SessionPassword;
import zabra.tree.session.SessionTracker;

/** What a SASL exchange does to a connection. */
class LoginTest {
    private static final byte[] TOKEN = {1, 2};

    private final PeerHarness harness = new PeerHarness();
    private final List<byte[]> taken = new ArrayList<>();

    private PeerHarness.Client connect(PeerHarness harness, SaslExchange.Answer... answers) {
        PeerHarness.Client client = harness.connect();
        client.transport.sasl =
                token -> {
                    taken.add(token);
                    return answers[taken.size() - 1];
                };
        return client;
    }

    private static void send(PeerHarness.Client client, int xid, byte[] token) {
        client.request(xid, OpCode.SASL, out -> out.writeBuffer(token));
    }

    private static void answered(
            PeerHarness.Client client, int xid, ErrorCode error, byte[] token) {
        JuteReader answer = client.frames().getLast();
        assertThat(ReplyHeader.read(answer)).isEqualTo(new ReplyHeader(xid, 0, error.code()));
        assertThat(answer.readBuffer()).isEqualTo(token);
    }

    @Test
    void aClientHasItsIdentityWhenTheExchangeIsOver() {
        PeerHarness.Client client =
                connect(
                        harness,
                        new SaslExchange.Challenge(TOKEN),
                        new SaslExchange.Accepted(null, List.of(new Id("sasl", "bob"))));
        send(client, 1, new byte[0]);
        answered(client, 1, ErrorCode.OK, TOKEN);
        assertThat(client.connection.identities()).hasSize(1);
        send(client, 2, TOKEN);
        answered(client, 2, ErrorCode.OK, null);
        assertThat(client.connection.identities()).contains(new Id("sasl", "bob")).hasSize(2);
        assertThat(taken).containsExactly(new byte[0], TOKEN);
    }

    @Test
    void aNullTokenIsAnEmptyOne() {
        PeerHarness.Client client = connect(harness, new SaslExchange.Challenge(TOKEN));
        send(client, 1, null);
        assertThat(taken).containsExactly(new byte[0]);
    }

    @Test
    void whoFailsIsToldAndClosed() {
        PeerHarness.Client client = connect(harness, new SaslExchange.Refused("wrong", false));
        send(client, 1, TOKEN);
        answered(client, 1, ErrorCode.AUTHFAILED, null);
        assertThat(client.transport.closed).isTrue();
    }

    @Test
    void whoFailsMayStayWhereThatIsTolerated() {
        PeerHarness.Client client = connect(harness, new SaslExchange.Refused("wrong", true));
        send(client, 1, TOKEN);
        answered(client, 1, ErrorCode.OK, null);
        assertThat(client.transport.closed).isFalse();
        assertThat(client.connection.identities()).hasSize(1);
    }

    @Test
    void nobodyStaysWithoutWhatIsRequired() {
        PeerHarness strict = new PeerHarness(requiring("sasl"));
        PeerHarness.Client client = connect(strict, new SaslExchange.Refused("wrong", true));
        send(client, 1, TOKEN);
        answered(client, 1, ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH, null);
        assertThat(client.transport.closed).isTrue();
    }

    private PeerHarness.Client loggedIn(PeerHarness strict) {
        PeerHarness.Client client = strict.connect();
        logIn(client);
        return client;
    }

    private static void logIn(PeerHarness.Client client) {
        client.transport.sasl =
                _ -> new SaslExchange.Accepted(null, List.of(new Id("sasl", "bob")));
        send(client, 1, TOKEN);
    }

    private static PeerHarness.Client returning(PeerHarness strict, PeerHarness.Client owner) {
        PeerHarness.Client client = strict.new Client();
        client.connect(owner.sessionId, owner.password);
        strict.sync();
        client.sessionId = ConnectResponse.read(client.frames().getFirst()).sessionId();
        return client;
    }

    @Test
    void aSessionMovesOnlyAfterTheRequiredLogin() {
        PeerHarness strict = new PeerHarness(requiring("sasl"));
        PeerHarness.Client owner = loggedIn(strict);
        PeerHarness.Client next = returning(strict, owner);
        assertThat(next.sessionId).isEqualTo(owner.sessionId);
        assertThat(owner.transport.closed).isFalse();
        assertThat(next.connection.isSessionless()).isTrue();

        logIn(next);
        next.create(2, "/a", "");
        strict.sync();
        assertThat(owner.transport.closed).isTrue();
        assertThat(next.connection.isSessionless()).isFalse();
        assertThat(next.headers())
                .extracting(reply -> reply.xid() + ":" + reply.error())
                .containsExactly("1:0", "2:0");
    }

    @Test
    void aReloadDuringTheLoginDoesNotShortenTheTimeoutThatTheClientWasTold() {
        PeerOptions before = requiring("sasl");
        PeerHarness strict = new PeerHarness(before);
        PeerHarness.Client next = returning(strict, loggedIn(strict));
        strict.peer.change(
                new PeerOptions(
                        before.replica(),
                        before.requests(),
                        before.admission().withSessionTimeouts(4_000, 8_000),
                        before.throttle(),
                        before.memory(),
                        before.extensions()),
                1 << 20);

        logIn(next);
        strict.sync();
        assertThat(next.connection.isSessionless()).isFalse();
        assertThat(strict.peer.replica().sessions().tracker().get(next.sessionId).timeoutMillis())
                .isEqualTo(30_000);
    }

    @Test
    void aSessionThatEndsDuringTheLoginIsReportedAtTheNextConnect() {
        PeerHarness strict = new PeerHarness(requiring("sasl"));
        PeerHarness.Client owner = loggedIn(strict);
        PeerHarness.Client next = returning(strict, owner);
        owner.request(2, OpCode.CLOSE_SESSION, _ -> {});
        strict.sync();

        assertThat(next.transport.closed).isTrue();
        assertThat(returning(strict, owner).sessionId).isZero();
    }

    @Test
    void aReturningClientOnlyExtendsItsSessionBeforeItsLogin() {
        PeerHarness strict = new PeerHarness(requiring("sasl"));
        PeerHarness.Client owner = loggedIn(strict);
        SessionTracker tracker = strict.peer.replica().sessions().tracker();
        tracker.takeTouched();
        returning(strict, owner);
        assertThat(tracker.takeExtended()).containsExactly(owner.sessionId);
        assertThat(tracker.takeTouched()).isEmpty();
    }

    @Test
    void aFollowerThatIsBehindMovesTheSessionOnlyAfterTheLogin() {
        Members members = new Members(3, MemberOptions.DEFAULT);
        members.peerOptions = requiring("sasl");
        for (long sid = 1; sid <= 3; sid++) {
            members.start(sid);
        }
        members.pass(1_000);
        Members.One leader = members.leader();
        PeerHarness.Client owner = leader.harness.new Client();
        owner.connect(0, new byte[16]);
        members.step();
        // The followers have the proposal of the session, and do not get its commit yet.
        leader.sendsSlowly();
        members.settle();
        ConnectResponse session = ConnectResponse.read(owner.frames().getFirst());

        PeerHarness.Client next = members.follower().harness.new Client();
        next.connect(session.sessionId(), session.password());
        members.settle();
        assertThat(next.frames()).isEmpty();
        leader.arrives();
        members.settle();
        assertThat(ConnectResponse.read(next.frames().getFirst()).sessionId())
                .isEqualTo(session.sessionId());

        logIn(owner);
        owner.create(2, "/owner", "");
        members.settle();
        assertThat(owner.errors()).containsExactly(ErrorCode.OK, ErrorCode.OK);

        logIn(next);
        next.create(2, "/a", "");
        members.settle();
        assertThat(next.transport.closed).isFalse();
        assertThat(next.errors()).containsExactly(ErrorCode.OK, ErrorCode.OK);

        long unknown = session.sessionId() + 1;
        PeerHarness.Client late = members.follower().harness.new Client();
        late.connect(unknown, SessionPassword.of(unknown));
        members.settle();
        assertThat(ConnectResponse.read(late.frames().getFirst()).timeoutMillis()).isZero();
    }

    @Test
    void withoutSaslAnyTokenIsAnsweredByNone() {
        PeerHarness.Client client = harness.connect();
        send(client, 1, TOKEN);
        answered(client, 1, ErrorCode.OK, null);
        assertThat(client.transport.closed).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true", "true, true", "false, false"})
    void aReturningClientIsDisconnectedIfReadOnlyModeChangesDuringItsLogin(
            boolean before, boolean after) {
        Members members = new Members(3, new MemberOptions(true, true, true));
        members.peerOptions = requiring("sasl");
        PeerHarness server = members.start(1).harness;
        members.pass(3 * Members.TICK);
        setReadOnly(members, before);
        PeerHarness.Client owner = server.new Client();
        owner.connect(0, new byte[16], true);
        members.settle();
        ConnectResponse session = ConnectResponse.read(owner.frames().getFirst());

        PeerHarness.Client next = server.new Client();
        next.connect(session.sessionId(), session.password(), true);
        members.settle();
        assertThat(ConnectResponse.read(next.frames().getFirst()).readOnly()).isEqualTo(before);
        setReadOnly(members, after);
        assertThat(next.transport.closed).isFalse();
        logIn(next);
        members.settle();
        assertThat(next.transport.closed).isEqualTo(before != after);
    }

    /** Server 1 has a quorum only with server 2. */
    private static void setReadOnly(Members members, boolean readOnly) {
        Peer peer = members.member(1).harness.peer;
        if (readOnly && !peer.isReadOnly()) {
            members.end(members.member(2));
        } else if (!readOnly && peer.isReadOnly()) {
            members.start(2);
        }
        members.pass(2 * Members.TICK);
        assertThat(peer.isReadOnly()).isEqualTo(readOnly);
    }

    private static PeerOptions requiring(String scheme) {
        PeerOptions defaults = PeerOptions.defaults(2000);
        return new PeerOptions(
                defaults.replica(),
                new RequestLimits(0xfffff, 1_000, 100_000, -1, Set.of(scheme)),
                defaults.admission(),
                defaults.throttle(),
                defaults.memory(),
                Extensions.Options.NONE);
    }
}
