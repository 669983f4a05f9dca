package zabra.tree.prepare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.TreeListener;

class PreparerQuotaTest {
    private static final String LIMITS = "/zookeeper/quota/q/zookeeper_limits";

    private final Leader leader =
            new Leader(
                    new PrepareOptions(
                            false, true, true, true, false, PrepareOptions.TXN_BYTES_MAX_DEFAULT));

    @BeforeEach
    void limitedToTwoZnodesAndTenBytes() {
        limit(leader);
    }

    private static void limit(Leader leader) {
        leader.given("/q");
        leader.given("/zookeeper/quota/q");
        leader.given(LIMITS);
        limit(leader, "count=-1,bytes=-1=;byteHardLimit=10;countHardLimit=2");
        leader.given("/zookeeper/quota/q/zookeeper_stats");
    }

    private static void limit(Leader leader, String text) {
        assertThat(leader.setData(LIMITS, text.getBytes(StandardCharsets.US_ASCII), -1))
                .isEqualTo(ErrorCode.OK);
        leader.applyAll();
    }

    private ErrorCode create(String path, int length) {
        ErrorCode error =
                leader.ask(OpCode.CREATE, Bodies.create(path, new byte[length], Acl.OPEN, 0));
        leader.applyAll();
        return error;
    }

    private ErrorCode setData(int length) {
        return setData(length, -1);
    }

    private ErrorCode setData(int length, int version) {
        ErrorCode error = leader.setData("/q/a", new byte[length], version);
        leader.applyAll();
        return error;
    }

    @Test
    void hardLimitsRefuse() {
        assertThat(create("/q/a", 11)).isEqualTo(ErrorCode.QUOTAEXCEEDED);
        assertThat(create("/q/a", 5)).isEqualTo(ErrorCode.OK);
        assertThat(create("/q/b", 0)).isEqualTo(ErrorCode.QUOTAEXCEEDED);
        assertThat(setData(11)).isEqualTo(ErrorCode.QUOTAEXCEEDED);
        assertThat(setData(10)).isEqualTo(ErrorCode.OK);
        assertThat(leader.delete("/q/a")).isEqualTo(ErrorCode.OK);
        leader.applyAll();
        assertThat(create("/q/b", 10)).isEqualTo(ErrorCode.OK);
    }

    @Test
    void withoutMemoryForMoreNothingGrows() {
        Leader plain =
                new Leader(
                        new PrepareOptions(
                                false,
                                false,
                                true,
                                true,
                                false,
                                PrepareOptions.TXN_BYTES_MAX_DEFAULT));
        plain.given("/a");
        plain.full = true;
        assertThat(plain.ask(OpCode.CREATE, Bodies.create("/b", new byte[1], Acl.OPEN, 0)))
                .isEqualTo(ErrorCode.SYSTEMERROR);
        assertThat(plain.setData("/a", new byte[5], -1)).isEqualTo(ErrorCode.SYSTEMERROR);
        assertThat(plain.delete("/a")).isEqualTo(ErrorCode.OK);
        plain.applyAll();
        plain.full = false;
        assertThat(plain.ask(OpCode.CREATE, Bodies.create("/b", new byte[1], Acl.OPEN, 0)))
                .isEqualTo(ErrorCode.OK);
    }

    @Test
    void existenceComesBeforeTheQuotaAndTheQuotaBeforeTheVersion() {
        assertThat(create("/q/a", 5)).isEqualTo(ErrorCode.OK);
        assertThat(create("/q/a", 50)).isEqualTo(ErrorCode.NODEEXISTS);
        assertThat(setData(11, 9)).isEqualTo(ErrorCode.QUOTAEXCEEDED);
        assertThat(setData(9, 9)).isEqualTo(ErrorCode.BADVERSION);
    }

    @Test
    void aChangeOfDataIsNotCountedAsAZnode() {
        assertThat(create("/q/a", 5)).isEqualTo(ErrorCode.OK);
        limit(leader, "count=-1,bytes=-1=;byteHardLimit=10;countHardLimit=1");
        assertThat(setData(10)).isEqualTo(ErrorCode.OK);
    }

    @Test
    void whatShrinksButIsStillTooMuchIsRefused() {
        assertThat(create("/q/a", 10)).isEqualTo(ErrorCode.OK);
        limit(leader, "count=-1,bytes=-1=;byteHardLimit=5;countHardLimit=2");
        assertThat(setData(7)).isEqualTo(ErrorCode.QUOTAEXCEEDED);
        assertThat(setData(10)).isEqualTo(ErrorCode.OK);
        assertThat(setData(4)).isEqualTo(ErrorCode.OK);
    }

    @Test
    void softLimitsRefuseNothingAndNeitherDoTextsThatAreNone() {
        limit(leader, "count=1,bytes=1");
        assertThat(create("/q/a", 5)).isEqualTo(ErrorCode.OK);
        // An older server may have stored it.
        Txn stored = new Txn.SetData(OpCode.SET_DATA, LIMITS, Slice.of(new byte[] {'?'}), 9);
        leader.tree.apply(new LoggedTxn(0, 0, ++leader.zxid, 0, stored), TreeListener.NONE);
        assertThat(create("/q/b", 5)).isEqualTo(ErrorCode.OK);
    }

    @Test
    void nothingIsRefusedUnlessQuotasAreEnforced() {
        Leader lenient = new Leader(PrepareOptions.DEFAULT);
        limit(lenient);
        assertThat(lenient.create("/q/a", 0)).isEqualTo(ErrorCode.OK);
        lenient.applyAll();
        assertThat(lenient.create("/q/b", 0)).isEqualTo(ErrorCode.OK);
    }

    /** ZooKeeper 3.9.7 refuses each of these texts. */
    @ParameterizedTest
    @NullSource
    @ValueSource(
            strings = {
                " ",
                "x",
                "count",
                "count=",
                "=",
                "=1",
                "count=x",
                "foo=x",
                ",count=1",
                "count= 1",
                "count=1\n",
                "count=99999999999999999999",
                "count=1.5"
            })
    void invalidQuotaZnodesAreRefused(String text) {
        byte[] data = text == null ? null : text.getBytes(StandardCharsets.UTF_8);
        leader.given("/zookeeper/quota/r");
        for (String name : List.of("zookeeper_limits", "zookeeper_stats")) {
            byte[] create = Bodies.create("/zookeeper/quota/r/" + name, data, Acl.OPEN, 0);
            byte[] set = Bodies.setData("/zookeeper/quota/q/" + name, data, -1);
            assertRefused(OpCode.CREATE, create);
            assertRefused(OpCode.CREATE2, create);
            assertRefused(OpCode.SET_DATA, set);
        }
    }

    private void assertRefused(OpCode op, byte[] body) {
        assertThat(leader.ask(op, body)).isEqualTo(ErrorCode.BADARGUMENTS);
        assertThat(leader.multi(new Bodies.Part(op, body)).parts())
                .containsExactly(new Txn.Failed(ErrorCode.BADARGUMENTS.code()));
    }

    /** ZooKeeper 3.9.7 accepts each of these texts. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "foo=1",
                "count=1,",
                ",",
                "count=1,,bytes=2",
                "count=1, bytes=2",
                "count=1=x",
                "count==1",
                "count=+1",
                "count=9999999999"
            })
    void unusualQuotaZnodesAreAccepted(String text) {
        limit(leader, text);
    }

    @Test
    void theRootCannotHaveAQuota() {
        assertThat(leader.create("/zookeeper/quota/zookeeper_limits", 0))
                .isEqualTo(ErrorCode.BADARGUMENTS);
        assertThat(leader.create("/zookeeper/quota/zookeeper_stats", 0))
                .isEqualTo(ErrorCode.BADARGUMENTS);
        leader.given("/zookeeper/quotas");
        assertThat(create("/zookeeper/quotas/zookeeper_limits", 1)).isEqualTo(ErrorCode.OK);
    }
}
