package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.protocol.OpCode;

/** Simulated clients get a successful reply to every kind of request. */
@Tag("slow")
@Tag("mutation")
final class EveryRequestTest {
    private static final Map<OpCode, String> NEVER_SENT =
            Map.of(
                    OpCode.NOTIFICATION, "only a server sends it",
                    OpCode.ERROR, "it is a result, not a request",
                    OpCode.CREATE_SESSION, "a client sends a ConnectRequest instead",
                    OpCode.DELETE_CONTAINER, "only a leader makes it",
                    OpCode.CHECK, "clients send it as a part of a multi",
                    OpCode.SASL, "the mechanisms are in zabra-network");

    private static final Pattern SUCCESS = Pattern.compile(" xid -?\\d+ (\\w+) .*-> OK");

    private final Set<OpCode> missing = EnumSet.complementOf(EnumSet.copyOf(NEVER_SENT.keySet()));

    @Test
    void everyOpCodeSucceeds() {
        for (long seed = 1; seed <= 100 && !missing.isEmpty(); seed++) {
            // Only a reconfig needs an ensemble, which costs more.
            int servers = missing.equals(Set.of(OpCode.RECONFIG)) ? 3 : 1;
            var options = SimulationOptions.of(seed).withServers(servers).withFaultyMillis(5_000);
            Outcome outcome = new Simulation(options.withTrace(this::look)).run();
            assertThat(outcome.isGood()).as(outcome.report()).isTrue();
        }
        assertThat(missing).isEmpty();
    }

    private void look(String line) {
        if (line.contains("-> OK")) {
            Matcher reply = SUCCESS.matcher(line);
            assertThat(reply.find()).as(line).isTrue();
            missing.remove(OpCode.valueOf(reply.group(1)));
        }
    }
}
