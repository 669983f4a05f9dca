package zabra.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;

final class SessionTouchTest {
    /** Release 0.9.0 reads and writes these bytes. */
    @Test
    void anUnansweredSessionHasTheTimeoutMinusOneOnTheWire() {
        byte[] released = new JuteWriter().writeLong(7).writeInt(-1).toByteArray();
        JuteWriter out = new JuteWriter();
        SessionTouch.unanswered(7).write(out);

        assertThat(out.toByteArray()).isEqualTo(released);
        assertThat(SessionTouch.read(new JuteReader(released)))
                .isEqualTo(SessionTouch.unanswered(7));
    }
}
