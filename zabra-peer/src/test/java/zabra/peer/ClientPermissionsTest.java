package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.SetWatches;
import zabra.protocol.WatcherEvent;
import zabra.tree.ZnodeView;

/** Requests that must not get around an ACL. */
class ClientPermissionsTest {
    private final PeerHarness harness = new PeerHarness();
    private final PeerHarness.Client owner = harness.connect();
    private final PeerHarness.Client stranger = harness.connect();

    @BeforeEach
    void aZnodeOfTheOwner() {
        owner.request(
                1, OpCode.AUTH, out -> out.writeInt(0).writeString("digest").writeString("a:b"));
        owner.request(
                2,
                OpCode.CREATE,
                out -> {
                    Acl.writeList(
                            out.writeString("/a").writeString(""),
                            List.of(new Acl(Acl.ALL, new Id("auth", ""))));
                    out.writeInt(0);
                });
        harness.sync();
        assertThat(owner.headers()).extracting(ReplyHeader::error).containsExactly(0, 0);
    }

    private List<String> replayed(PeerHarness.Client client, OpCode op) {
        SetWatches watches =
                new SetWatches(
                        0,
                        List.of("/a", "/gone"),
                        List.of("/a"),
                        List.of("/a"),
                        List.of(),
                        List.of());
        client.request(3, op, out -> watches.write(out, op));
        harness.sync();
        List<String> paths = new ArrayList<>();
        for (JuteReader frame : client.frames()) {
            if (ReplyHeader.read(frame).xid() == -1) {
                paths.add(WatcherEvent.read(frame).path());
            }
        }
        return paths;
    }

    @ParameterizedTest
    @EnumSource(names = {"SET_WATCHES", "SET_WATCHES2"})
    void setWatchesReportsChangesOnlyToReaders(OpCode op) {
        assertThat(replayed(owner, op)).containsExactly("/a", "/gone", "/a", "/a");
        assertThat(replayed(stranger, op)).containsExactly("/gone");
        assertThat(harness.peer.watches().count()).isZero();
        // Behind a write, the replica answers it.
        stranger.create(4, "/b", "");
        assertThat(replayed(stranger, op)).containsExactly("/gone");
    }

    @Test
    void aRecursiveWatchReportsOnlyReadableZnodes() {
        stranger.request(1, OpCode.ADD_WATCH, out -> out.writeString("/").writeInt(1));
        owner.setData(3, "/a", "x");
        harness.sync();
        assertThat(stranger.xids()).containsExactly(1);
        owner.create(4, "/open", "");
        harness.sync();
        assertThat(stranger.xids()).containsExactly(-1);
    }

    @Test
    void getAclNeedsAPermission() {
        stranger.request(1, OpCode.GET_ACL, out -> out.writeString("/a"));
        assertThat(stranger.headers().getLast().error()).isEqualTo(ErrorCode.NOAUTH.code());
    }

    @Test
    void aClientCannotSendDeleteContainer() {
        stranger.request(1, OpCode.DELETE_CONTAINER, out -> out.writeString("/a"));
        harness.sync();
        assertThat(stranger.headers().getLast().error()).isEqualTo(ErrorCode.UNIMPLEMENTED.code());
        assertThat(harness.peer.tree().find("/a", new ZnodeView())).isTrue();
    }
}
