package zabra.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.HistoryEnd;
import zabra.recovery.ModelServer.Tree;

/**
 * Three voters, as a value, with the election of Zab. A server copies the tree of every leader that
 * it does not exclude. Real servers also compare the trees, so they refuse more leaders.
 *
 * @param epochs how many epochs have had a leader
 * @param lastEpoch the last of them
 */
record ModelEnsemble(List<ModelServer> servers, int epochs, long lastEpoch) {
    static final List<Integer> ALL = List.of(0, 1, 2);
    static final ModelEnsemble NEW =
            new ModelEnsemble(List.of(ModelServer.NEW, ModelServer.NEW, ModelServer.NEW), 0, 0);

    ModelServer get(int index) {
        return servers.get(index);
    }

    ModelEnsemble with(int index, ModelServer server) {
        List<ModelServer> changed = new ArrayList<>(servers);
        changed.set(index, server);
        return new ModelEnsemble(changed, epochs, lastEpoch);
    }

    /** The server with the newest history for which another of these servers votes. */
    Optional<ModelServer> leaderOf(List<Integer> running) {
        ModelServer best = null;
        for (int candidate : running) {
            ModelServer server = get(candidate);
            if (hasVoter(candidate, running)
                    && (best == null || server.data().end().isAfter(best.data().end()))) {
                best = server;
            }
        }
        return Optional.ofNullable(best);
    }

    private boolean hasVoter(int candidate, List<Integer> running) {
        HistoryEnd end = get(candidate).data().end();
        for (int voter : running) {
            HistoryEnd own = get(voter).data().end();
            if (voter != candidate
                    && !own.isAfter(end)
                    && !get(voter).excludes(end)
                    && !get(candidate).excludes(own)) {
                return true;
            }
        }
        return false;
    }

    /** These servers start, acknowledge one write, and stop. Empty if they elect no leader. */
    Optional<ModelEnsemble> run(List<Integer> running) {
        return leaderOf(running).map(leader -> serve(leader, running));
    }

    private ModelEnsemble serve(ModelServer leader, List<Integer> running) {
        long epoch = 0;
        for (int index : running) {
            StoredData data = get(index).data();
            if (!data.end().isAfter(leader.data().end())
                    && !get(index).excludes(leader.data().end())) {
                epoch = Math.max(epoch, data.acceptedEpoch() + 1);
            }
        }
        Tree tree = new Tree(leader.tree().writes() | 1L << epochs, leader.tree().restore());
        List<ModelServer> after = new ArrayList<>(servers);
        for (int index : running) {
            ModelServer server = get(index);
            if (server.data().acceptedEpoch() < epoch
                    && !server.excludes(new HistoryEnd(epoch, Zxid.of(epoch, 1)))) {
                after.set(index, server.joined(epoch, tree));
            }
        }
        return new ModelEnsemble(after, epochs + 1, epoch);
    }

    /** Whether no server excludes the last leader, or is in a later epoch. */
    boolean canAllJoin() {
        HistoryEnd leader = new HistoryEnd(lastEpoch, Zxid.of(lastEpoch, 1));
        return servers.stream()
                .allMatch(
                        each -> each.data().currentEpoch() <= lastEpoch && !each.excludes(leader));
    }
}
