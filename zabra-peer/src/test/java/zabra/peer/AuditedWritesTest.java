package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.peer.PeerHarness.createBody;
import static zabra.peer.PeerHarness.multiBody;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import zabra.peer.PeerHarness.Part;
import zabra.peer.exchange.Extensions;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;

/** What the replica gives the audit log. */
final class AuditedWritesTest {
    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;

    private final PeerHarness harness =
            new PeerHarness(
                    PeerOptions.defaults(2000).with(new Extensions.Options(true, List.of())));
    private final PeerHarness.Client client = harness.connect();

    private List<String> audited(OpCode op, Consumer<JuteWriter> body) {
        List<String> entries = new ArrayList<>();
        harness.audit = entries::add;
        client.request(1, op, body);
        harness.sync();
        return entries;
    }

    private static Part create(String path, int flags) {
        return new Part(OpCode.CREATE, createBody(path, "", flags));
    }

    private static Part check(String path) {
        return new Part(OpCode.CHECK, out -> out.writeString(path).writeInt(-1));
    }

    @Test
    void eachChangeHasTheRealPathAndItsOutcome() {
        assertThat(audited(OpCode.CREATE, createBody("/s", "", SEQUENTIAL)))
                .containsExactly("create /s0000000000");
        assertThat(audited(OpCode.CREATE, createBody("/no/parent", "", 0)))
                .containsExactly("create /no/parent failed");
        assertThat(
                        audited(
                                OpCode.MULTI,
                                multiBody(check("/"), create("/a", 0), create("/s", SEQUENTIAL))))
                .containsExactly("create /a", "create /s0000000002");
        assertThat(audited(OpCode.MULTI, multiBody(create("/b", 0), check("/nowhere"))))
                .containsExactly("multiOperation null failed");
    }

    @Test
    void aRecursiveRemoveHasAnEntryForEachZnode() {
        audited(OpCode.MULTI, multiBody(create("/a", 0), create("/a/b", 0)));
        Part remove = new Part(OpCode.REMOVE_RECURSIVE, out -> out.writeString("/a").writeInt(-1));
        assertThat(audited(OpCode.MULTI, multiBody(check("/a"), remove)))
                .containsExactly("delete /a/b", "delete /a");
    }

    @Test
    void theEndOfASessionHasAnEntryForEachEphemeral() {
        audited(OpCode.CREATE, createBody("/e", "", EPHEMERAL));
        assertThat(audited(OpCode.CLOSE_SESSION, _ -> {})).containsExactly("expired /e");
    }
}
