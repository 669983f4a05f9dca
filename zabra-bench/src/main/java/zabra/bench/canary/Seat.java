package zabra.bench.canary;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A session and its state. All times are those of the {@link AwakeClock}. */
final class Seat {
    final int number;

    /** Null for a visitor. */
    final Outages.@Nullable Place place;

    final Session session;
    long turn;

    /** Since when it can send its next round. */
    long readyMicros;

    /** When it has last sent a round. */
    long sentMicros;

    /** When it has last sent a round of checks. */
    long checkedMicros;

    /** Whether a server has answered on this connection. */
    boolean hasLooked;

    boolean isConnected;
    boolean isBusy;
    boolean isLeaving;

    Seat(int number, Outages.@Nullable Place place, Function<Seat, Session> connect) {
        this.number = number;
        this.place = place;
        session = connect.apply(this);
    }

    boolean isIdle() {
        return isConnected && !isBusy && !isLeaving;
    }

    /** Closes the session. */
    void leave() {
        if (!isLeaving) {
            isLeaving = true;
            session.close();
        }
    }
}
