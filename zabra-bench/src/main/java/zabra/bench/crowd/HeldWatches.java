package zabra.bench.crowd;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import zabra.bench.FreshPath;
import zabra.bench.RequestFrames;

/**
 * Every session watches the same znodes until the cue. It restores its watches on each new
 * connection, as ZooKeeper's client does.
 */
final class HeldWatches implements Crowd.Listener {
    /** About the 128 KB that ZooKeeper's client puts into one request. */
    private static final int PATHS_PER_REQUEST = 3_000;

    private final Crowd crowd;
    private final CrowdOptions options;
    private final List<byte[]> requests = new ArrayList<>();

    /** For each session, how many of the requests its connection has sent. */
    private final int[] sent;

    HeldWatches(Crowd crowd, CrowdOptions options) {
        this.crowd = crowd;
        this.options = options;
        this.sent = new int[options.sessions()];
    }

    Measurements run(Cue cue) {
        String root = FreshPath.of("hold");
        List<String> paths =
                IntStream.range(0, options.each()).mapToObj(i -> root + "/" + i).toList();
        crowd.join(1, options.timeout());
        CrowdSession first = crowd.sessions().getFirst();
        crowd.demand(
                first,
                Stream.concat(Stream.of(root), paths.stream())
                        .map(path -> RequestFrames.create(path, new byte[0], false))
                        .toList(),
                options.timeout());
        paths.stream()
                .gather(Gatherers.windowFixed(PATHS_PER_REQUEST))
                .map(RequestFrames::setWatches)
                .forEach(requests::add);
        crowd.join(options.sessions() - 1, options.timeout());
        crowd.listen(this);
        crowd.sessions().stream().filter(CrowdSession::isAttached).forEach(this::onAttached);
        crowd.await(
                "answers",
                () -> crowd.sessions().stream().allMatch(each -> each.unanswered() == 0),
                options.timeout());
        return CrowdScenario.stayIdle(crowd, cue);
    }

    @Override
    public void onAttached(CrowdSession session) {
        sent[session.index()] = 0;
        sendNext(session);
    }

    @Override
    public void onReply(CrowdSession session, int error, ByteBuffer body, long now) {
        sendNext(session);
    }

    private void sendNext(CrowdSession session) {
        if (sent[session.index()] < requests.size()) {
            crowd.send(session, requests.get(sent[session.index()]++));
        }
    }
}
