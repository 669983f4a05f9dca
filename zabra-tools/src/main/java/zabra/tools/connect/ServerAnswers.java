package zabra.tools.connect;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.admin.survey.MemberStatus.Obstacle;
import zabra.consensus.quorum.Membership;
import zabra.protocol.WordAnswer;

/** What one server has answered so far. {@link WordProbe} and {@link SessionProbe} fill it. */
final class ServerAnswers {
    private static final String ZABRA = "-zabra-";
    private static final WordAnswer NONE = new WordAnswer("");

    final Set<String> refused = new LinkedHashSet<>();
    String connectError = "";
    String loginError = "";
    boolean serves = true;
    Obstacle obstacle = Obstacle.NONE;
    boolean hasLimits;
    boolean hasRules;
    boolean refusesFacts;
    long zxid = -1;
    WordAnswer summary = NONE;
    WordAnswer monitor = NONE;
    WordAnswer configured = NONE;
    Optional<Membership> membership = Optional.empty();
    Optional<ServerFacts> facts = Optional.empty();
    OptionalLong clockAheadMillis = OptionalLong.empty();
    OptionalLong toldId = OptionalLong.empty();

    boolean isZabra() {
        return summary.build().contains(ZABRA);
    }

    boolean isStandalone() {
        return Mode.of(summary.mode()) == Mode.ELSEWHERE;
    }

    /** The question for the facts has got no answer in time. */
    void noteLate() {
        if (facts.isEmpty() && connectError.isEmpty()) {
            obstacle = Obstacle.LATE;
        }
    }

    /** Whether the server has facts that it has not told this user. */
    boolean hidesFacts() {
        return refusesFacts && facts.isEmpty();
    }

    /** Takes the facts that have arrived at this time of our clock. */
    void take(ServerFacts told, long wallMillis) {
        facts = Optional.of(told);
        if (connectError.isEmpty()) {
            obstacle = Obstacle.NONE;
        }
        membership = told.membership().or(() -> membership);
        // A server that is cut off still has its old role in srvr.
        serves &= !told.state().role().equals("looking");
        told.state()
                .time()
                .ifPresent(time -> clockAheadMillis = OptionalLong.of(time - wallMillis));
    }
}
