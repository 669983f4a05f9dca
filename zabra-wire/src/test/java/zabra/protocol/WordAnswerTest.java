package zabra.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class WordAnswerTest {
    @Test
    void readsSrvr() {
        WordAnswer answer =
                new WordAnswer(
                        """
                        Zookeeper version: 3.9.5-293c895, built on 2026-02-11 20:18 UTC
                        Latency min/avg/max: 0/0.5/3
                        Connections: 2
                        Zxid: 0xffffffff0000000a
                        Mode: leader
                        """);
        assertThat(answer.build()).isEqualTo("3.9.5-293c895");
        assertThat(answer.number("Connections")).hasValue(2);
        assertThat(answer.zxid()).hasValue(0xffffffff0000000aL);
        assertThat(answer.mode()).isEqualTo("leader");
        assertThat(answer.isRefused() || answer.isNotServing()).isFalse();
    }

    @Test
    void readsMntrAndConf() {
        WordAnswer answer =
                new WordAnswer("zk_avg_latency\t1.75\nserverId=3\r\ndataDir=/a=b\nserverId=4\n");
        assertThat(answer.number("zk_avg_latency")).hasValue(1);
        assertThat(answer.number("serverId")).hasValue(3);
        assertThat(answer.value("dataDir")).isEqualTo("/a=b");
    }

    @Test
    void malformedValuesAreEmpty() {
        WordAnswer answer =
                new WordAnswer("Zxid: 0x10000000000000000\nReceived: 99999999999999999999\nMode");
        assertThat(answer.zxid()).isEmpty();
        assertThat(answer.number("Received")).isEmpty();
        assertThat(answer.mode()).isEmpty();
    }

    @Test
    void tellsARefusalFromAServerWithoutALeader() {
        WordAnswer refused =
                new WordAnswer("mntr is not executed because it is not in the whitelist.\n");
        WordAnswer looking =
                new WordAnswer("This ZooKeeper instance is not currently serving requests\n");
        assertThat(refused.isRefused() && !refused.isNotServing()).isTrue();
        assertThat(looking.isNotServing() && !looking.isRefused()).isTrue();
    }
}
