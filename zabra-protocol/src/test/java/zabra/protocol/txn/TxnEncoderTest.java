package zabra.protocol.txn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;

/** Wherever a transaction is encoded, its bytes are the same. */
class TxnEncoderTest {
    private static final int ROUNDS = 20_000;
    private static final List<String> PATHS =
            List.of("/", "/a", "/ä", "/aaaaaaaaaa", "/some/where", "/s\u0001");
    private static final List<List<Acl>> ACLS =
            List.of(
                    List.of(),
                    Acl.OPEN,
                    List.of(
                            new Acl(31, Id.ANYONE),
                            new Acl(1, new Id("digest", "me:".repeat(50)))));

    private final TxnEncoder encoder = new TxnEncoder();
    private final Random random = new Random(23);

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private LoggedTxn logged(Txn txn) {
        return new LoggedTxn(
                random.nextLong(),
                random.nextInt(),
                random.nextLong(),
                5,
                txn,
                random.nextBoolean(),
                0);
    }

    private Txn txn(String path, Slice data) {
        return switch (random.nextInt(5)) {
            case 0 -> new Txn.SetData(OpCode.SET_DATA, path, data, random.nextInt());
            case 1 -> new Txn.CreateContainer(path, data, any(ACLS), 7);
            case 2 -> new Txn.CreateTtl(path, data, any(ACLS), 7, random.nextLong());
            case 3 -> new Txn.Delete(OpCode.DELETE, path);
            default -> new Txn.Create(OpCode.CREATE2, path, data, any(ACLS), true, 9);
        };
    }

    @SuppressWarnings("ReferenceEquality") // The very array.
    @Test
    void aTransactionAroundItsRequestHasTheSameBytes() {
        int shared = 0;
        for (int round = 0; round < ROUNDS; round++) {
            JuteWriter request = new JuteWriter().writeString(any(PATHS));
            request.writeBuffer(random.nextInt(9) == 0 ? null : new byte[random.nextInt(200)]);
            // ACL, flags, or version.
            request.writeBytes(new byte[100], 0, random.nextInt(100));
            RequestRecord record = RequestRecord.copyOf(request.toByteArray());
            JuteReader in = new JuteReader(record.bytes());
            String asked = in.readString();
            Slice data = in.readSlice();
            String path = random.nextInt(4) == 0 ? asked + "0000000012" : asked;
            LoggedTxn txn = logged(txn(path, data));
            Slice expected = encoder.encode(txn);
            Slice encoded = encoder.encode(txn, record);
            assertThat(encoded).isEqualTo(expected);
            if (data != null && encoded.array() == data.array()) {
                shared++;
            }
            assertThat(record.bytes())
                    .as("for the next leader")
                    .isEqualTo(Slice.of(request.toByteArray()));
            assertThat(encoded).as("afterwards").isEqualTo(expected);
        }
        assertThat(shared).isGreaterThan(ROUNDS / 4);
    }

    /** The log must have the path that the tree has, not the bytes that a client sent for it. */
    @Test
    void aMalformedPathIsWrittenAsItWasRead() {
        byte[] request =
                new JuteWriter()
                        .writeBuffer(new byte[] {'/', (byte) 0xff})
                        .writeBuffer(new byte[9])
                        .writeInt(-1)
                        .toByteArray();
        RequestRecord record = RequestRecord.copyOf(request);
        JuteReader in = new JuteReader(record.bytes());
        LoggedTxn txn =
                logged(new Txn.SetData(OpCode.SET_DATA, in.readString(), in.readSlice(), 7));
        assertThat(encoder.encode(txn, record)).isEqualTo(encoder.encode(txn));
    }

    /** A server may become the leader while it still sends the request to the one before. */
    @Test
    void aSharedRecordStaysAsItIs() {
        byte[] request =
                new JuteWriter()
                        .writeString("/a")
                        .writeBuffer(new byte[9])
                        .writeInt(-1)
                        .toByteArray();
        RequestRecord record = RequestRecord.copyOf(request);
        record.share();
        JuteReader in = new JuteReader(record.bytes());
        Txn txn = new Txn.SetData(OpCode.SET_DATA, in.readString(), in.readSlice(), 7);
        LoggedTxn logged = logged(txn);
        assertThat(encoder.encode(logged, record)).isEqualTo(encoder.encode(logged));
        assertThat(record.bytes()).isEqualTo(Slice.of(request));
    }
}
