package zabra.peer.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import zabra.consensus.zab.Zab;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;

/**
 * Follows the requests to move the leader until the next epoch shows the result. Replica thread.
 */
final class LeaderMoves {
    private record Begun(long successor, long epoch, CompletableFuture<MoveAnswer> result) {}

    private final Zab zab;
    private final List<Begun> begun = new ArrayList<>();

    LeaderMoves(Zab zab) {
        this.zab = zab;
    }

    void ask(MoveLeader request, CompletableFuture<MoveAnswer> result) {
        zab.moveLeader(
                request,
                answer -> {
                    if (answer.verdict() == MoveVerdict.POSSIBLE && !request.dryRun()) {
                        begun.add(new Begun(request.successor(), zab.currentEpoch(), result));
                    } else {
                        result.complete(answer);
                    }
                });
    }

    /** This server serves under that leader. */
    void serving(long leader, long epoch) {
        for (Begun move : begun) {
            if (epoch > move.epoch()) {
                MoveVerdict verdict =
                        leader == move.successor() ? MoveVerdict.LEADS : MoveVerdict.FAILED;
                move.result().complete(new MoveAnswer(verdict, leader));
            }
        }
        begun.removeIf(move -> move.result().isDone());
    }
}
