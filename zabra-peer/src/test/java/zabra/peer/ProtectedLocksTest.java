package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.MemberOptions;
import zabra.protocol.Acl;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;

/** A client that knows a session's password ends only locks that it could change anyway. */
final class ProtectedLocksTest {
    private static final int TIMEOUT = 20 * Members.TICK;
    private static final int SHORT_TIMEOUT = 2 * Members.TICK;
    private static final int EPHEMERAL = 1;
    private static final List<Acl> ONLY_THE_CREATOR = List.of(new Acl(Acl.ALL, new Id("auth", "")));

    private final Members members = Members.three(MemberOptions.DEFAULT);

    private Members.One server(String name) {
        return name.equals("leader")
                ? members.leader()
                : members.followers().get(name.equals("follower") ? 0 : 1);
    }

    private PeerHarness.Client lock(Members.One server, List<Acl> parentAcl) {
        return lock(server, parentAcl, Acl.OPEN);
    }

    private PeerHarness.Client lock(Members.One server, List<Acl> parentAcl, List<Acl> lockAcl) {
        PeerHarness.Client owner = members.connect(server, null, TIMEOUT);
        logIn(owner);
        create(owner, "/locks", parentAcl, 0);
        create(owner, "/locks/a", lockAcl, EPHEMERAL);
        members.settle();
        assertThat(owner.errors()).containsOnly(ErrorCode.OK);
        return owner;
    }

    private static void create(PeerHarness.Client client, String path, List<Acl> acl, int flags) {
        client.request(
                1,
                OpCode.CREATE,
                out -> {
                    Acl.writeList(out.writeString(path).writeBuffer(null), acl);
                    out.writeInt(flags);
                });
    }

    /** With ZooKeeper's letters. Without letters, that user gets no entry. */
    private static List<Acl> acl(String everybody, String owner) {
        return Stream.of(entry(everybody, Id.ANYONE), entry(owner, new Id("auth", "")))
                .filter(entry -> entry.perms() != 0)
                .toList();
    }

    private static Acl entry(String letters, Id id) {
        return new Acl(letters.chars().map(letter -> 1 << "rwcda".indexOf(letter)).sum(), id);
    }

    private static void logIn(PeerHarness.Client client) {
        byte[] login = "app:secret".getBytes(StandardCharsets.UTF_8);
        client.request(
                RequestHeader.AUTH_XID,
                OpCode.AUTH,
                out -> out.writeInt(0).writeString("digest").writeBuffer(login));
    }

    private void close(PeerHarness.Client client, int xid) {
        client.request(xid, OpCode.CLOSE_SESSION, _ -> {});
        members.pass(Members.TICK / 2);
    }

    private boolean holdsLock(PeerHarness.Client owner) {
        return members.leader().harness.peer.tree().ephemeralCount(owner.sessionId) == 1;
    }

    @ParameterizedTest
    @CsvSource({
        "leader, follower, 1",
        "follower, leader, 1",
        "follower, other, 0",
        "follower, follower, 1",
        "leader, leader, 0"
    })
    void aStrangerCannotCloseTheSession(String ownersServer, String strangersServer, int xid) {
        PeerHarness.Client owner = lock(server(ownersServer), ONLY_THE_CREATOR);
        PeerHarness.Client stranger = members.connect(server(strangersServer), owner, TIMEOUT);
        close(stranger, xid);
        assertThat(holdsLock(owner)).isTrue();
        assertThat(stranger.transport.closed).isTrue();
        assertThat(stranger.errors()).containsExactly(ErrorCode.NOAUTH);

        members.leader().harness.peer.resign();
        members.settle();
        PeerHarness.Client returned = members.connect(server("follower"), owner, TIMEOUT);
        logIn(returned);
        close(returned, 1);
        assertThat(holdsLock(owner)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"leader, follower", "follower, leader", "follower, other"})
    void aStrangerCannotLetTheSessionExpireBetweenTwoPings(String owners, String strangers) {
        PeerHarness.Client owner = lock(server(owners), ONLY_THE_CREATOR);
        PeerHarness.Client stranger = members.ask(server(strangers), owner, SHORT_TIMEOUT);
        assertThat(ConnectResponse.read(stranger.frames().getFirst()).timeoutMillis())
                .isEqualTo(TIMEOUT);
        for (int ping = 0; ping < 6; ping++) {
            members.pass(TIMEOUT / 3);
            owner.request(RequestHeader.PING_XID, OpCode.PING, _ -> {});
        }
        assertThat(holdsLock(owner)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"leader, follower", "follower, other", "leader, leader"})
    void aLockThatIsNotCommittedYetKeepsTheTimeout(String owners, String strangers) {
        PeerHarness.Client owner = lock(server(owners), ONLY_THE_CREATOR);
        owner.request(3, OpCode.DELETE, out -> out.writeString("/locks/a").writeInt(-1));
        members.settle();
        owner.request(4, OpCode.CREATE, PeerHarness.createBody("/locks/a", "", EPHEMERAL));
        members.ask(server(strangers), owner, SHORT_TIMEOUT);
        assertThat(holdsLock(owner)).isTrue();
        assertThat(members.leader().harness.peer.tree().sessions())
                .containsEntry(owner.sessionId, TIMEOUT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower"})
    void anOpenLockNeedsNoLogin(String name) {
        PeerHarness.Client owner = lock(server("other"), Acl.OPEN);
        PeerHarness.Client next = members.ask(server(name), owner, SHORT_TIMEOUT);
        assertThat(ConnectResponse.read(next.frames().getFirst()).timeoutMillis())
                .isEqualTo(SHORT_TIMEOUT);
        close(next, 1);
        assertThat(holdsLock(owner)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        // The parent's ACL and the lock's, each for everybody and the owner. Then who may close.
        "rwcda, '',    rwcda, '',    everybody",
        "rwcda, '',    '',    rwcda, everybody",
        "ra,    c,     '',    rwcda, everybody",
        "rc,    '',    rwcda, '',    everybody",
        "rc,    '',    ra,    '',    everybody",
        "'',    rwcda, '',    rwcda, owner",
        "r,     rwcda, rwcda, '',    owner",
        "r,     rwcda, r,     '',    owner",
        "r,     c,     rwcda, '',    owner",
        "rc,    '',    '',    rwcda, owner",
        "rc,    '',    r,     rwcda, owner",
        "rwc,   '',    r,     w,     owner",
        "rc,    d,     r,     '',    owner",
        "rc,    '',    r,     '',    nobody"
    })
    void theAclsDecideWhoMayCloseAfterAReturn(
            String parentAll, String parentOwner, String lockAll, String lockOwner, String who) {
        PeerHarness.Client owner =
                lock(server("leader"), acl(parentAll, parentOwner), acl(lockAll, lockOwner));
        close(members.connect(server("follower"), owner, SHORT_TIMEOUT), 1);
        assertThat(holdsLock(owner)).isEqualTo(!who.equals("everybody"));
        if (holdsLock(owner)) {
            assertThat(members.leader().harness.peer.tree().sessions())
                    .containsEntry(owner.sessionId, TIMEOUT);
            PeerHarness.Client returned = members.connect(server("other"), owner, TIMEOUT);
            logIn(returned);
            close(returned, 1);
            assertThat(holdsLock(owner)).isEqualTo(who.equals("nobody"));
        }
    }

    @Test
    void anOwnerThatHasLostItsLoginWorksOnAndItsSessionExpires() {
        PeerHarness.Client owner = lock(server("leader"), ONLY_THE_CREATOR);
        PeerHarness.Client returned = members.connect(server("follower"), owner, TIMEOUT);
        returned.create(1, "/open", "");
        close(returned, 2);
        assertThat(returned.errors()).containsExactly(ErrorCode.OK, ErrorCode.NOAUTH);
        assertThat(returned.transport.closed).isTrue();
        assertThat(holdsLock(owner)).isTrue();
        members.pass(TIMEOUT + 3 * Members.TICK);
        assertThat(holdsLock(owner)).isFalse();
    }

    @Test
    void theFirstConnectionClosesItsSessionWhateverTheAclIsNow() {
        PeerHarness.Client owner = lock(server("follower"), ONLY_THE_CREATOR);
        owner.request(
                3,
                OpCode.SET_ACL,
                out -> {
                    Acl.writeList(out.writeString("/locks"), List.of(new Acl(Acl.READ, Id.ANYONE)));
                    out.writeInt(-1);
                });
        members.settle();
        close(owner, 4);
        assertThat(holdsLock(owner)).isFalse();
    }
}
