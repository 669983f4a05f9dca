package zabra.peer.exchange;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.exchange.OutputBatch.Kind;
import zabra.peer.limits.Limit;
import zabra.peer.load.ClientInfo;
import zabra.peer.output.Backlog;
import zabra.protocol.Id;

final class OutputBatchTest {
    private final OutputBatch batch = new OutputBatch(null, null);
    private final List<String> delivered = new ArrayList<>();
    private final List<Integer> replySizes = new ArrayList<>();
    private final ClientHandle alice = new ClientHandle(new Recording("alice"), null);
    private final ClientHandle bob = new ClientHandle(new Recording("bob"), null);

    private void add(ClientHandle target, Kind kind, String text) {
        batch.frames.writeBytes(text.getBytes(US_ASCII), 0, text.length());
        batch.mark(target, kind);
    }

    @Test
    void joinsConsecutiveRepliesAndCountsEach() {
        add(alice, Kind.REPLY, "a");
        add(alice, Kind.REPLY, "bb");
        add(alice, Kind.REPLY, "ccc");
        batch.deliver();
        assertThat(delivered).containsExactly("alice REPLY abbccc");
        assertThat(replySizes).containsExactly(1, 2, 3);
    }

    @Test
    void neverJoinsRepliesOfDifferentConnections() {
        add(alice, Kind.REPLY, "a");
        add(bob, Kind.REPLY, "b");
        add(alice, Kind.REPLY, "c");
        batch.deliver();
        assertThat(delivered).containsExactly("alice REPLY a", "bob REPLY b", "alice REPLY c");
    }

    @Test
    void keepsAnEventAndACloseInTheirPlaces() {
        add(alice, Kind.REPLY, "a");
        add(alice, Kind.EVENT, "b");
        add(alice, Kind.REPLY, "c");
        add(alice, Kind.CLOSE, "d");
        batch.deliver();
        assertThat(delivered)
                .containsExactly(
                        "alice REPLY a", "alice EVENT b", "alice REPLY c", "alice CLOSE d");
    }

    private final class Recording implements ClientHandle.Connection {
        private final String name;

        Recording(String name) {
            this.name = name;
        }

        @Override
        public void completed(int requestBytes) {}

        @Override
        public void countReply(int bytes, int latencyMillis) {
            replySizes.add(bytes);
        }

        @Override
        public void deliver(
                Kind kind,
                byte[] bytes,
                int offset,
                int length,
                int latencyMillis,
                List<Backlog.Entry> rest) {
            delivered.add(name + " " + kind + " " + new String(bytes, offset, length, US_ASCII));
        }

        @Override
        public void disconnect(Limit limit) {}

        @Override
        public List<Id> identities() {
            return List.of();
        }

        @Override
        public String remoteAddress() {
            return name;
        }

        @Override
        public ClientInfo info() {
            return ClientInfo.unknown(0);
        }
    }
}
