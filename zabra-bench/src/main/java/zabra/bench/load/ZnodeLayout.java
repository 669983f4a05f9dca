package zabra.bench.load;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import zabra.bench.RequestFrames;

/**
 * The znodes a benchmark creates under its root, and the sources that use them:
 *
 * <pre>
 * /bench-ID/n/0000000000 …            for all workloads but create
 * /bench-ID/c00000/0000000000 …       for create and ephemeral, a parent per connection
 * </pre>
 *
 * <p>Where longer paths are asked for, the names of the created begin with as many letters.
 */
final class ZnodeLayout {
    private static final int PARENT_DIGITS = 5;
    private static final int DIGITS = 10;

    private final String root;
    private final BenchOptions options;
    private final byte[] data;
    private final boolean creates;
    private long[] created = new long[0];

    /** Runs a phase: a source for each load thread, and how many requests to send in all. */
    interface Runner {
        void run(IntFunction<RequestSource> sources, long limit);
    }

    ZnodeLayout(String root, BenchOptions options) {
        this.root = root;
        this.options = options;
        this.data = new byte[options.requests().dataSize()];
        Arrays.fill(data, (byte) 'z');
        this.creates =
                options.requests().workload() == Workload.CREATE
                        || options.requests().workload() == Workload.EPHEMERAL;
    }

    private String nodes() {
        return root + "/n";
    }

    private String parents() {
        return root + "/c";
    }

    private String parentOf(int connection) {
        String number = Integer.toString(connection);
        String parent = parents() + "0".repeat(PARENT_DIGITS - number.length()) + number + "/";
        return parent
                + "n"
                        .repeat(
                                Math.max(
                                        0,
                                        options.requests().pathLength()
                                                - parent.length()
                                                - DIGITS));
    }

    /** Creates what the workload needs. */
    void prepare(Runner runner) {
        runner.run(create(root, 0, new byte[0]), 1);
        if (creates) {
            runner.run(create(parents(), PARENT_DIGITS, new byte[0]), options.load().connections());
        } else {
            runner.run(create(nodes(), 0, new byte[0]), 1);
            runner.run(create(nodes() + "/", DIGITS, data), options.requests().znodes());
        }
    }

    private static IntFunction<RequestSource> create(String prefix, int digits, byte[] data) {
        return thread ->
                RequestSource.numbered(
                        RequestTemplate.of(
                                prefix, digits, path -> RequestFrames.create(path, data, false)),
                        RequestSource.WRITE);
    }

    private static IntFunction<RequestSource> delete(String prefix, int digits) {
        return thread ->
                RequestSource.numbered(
                        RequestTemplate.of(prefix, digits, RequestFrames::delete),
                        RequestSource.WRITE);
    }

    /** The workload itself, for one load thread. */
    RequestSource source(int thread) {
        RequestTemplate write =
                RequestTemplate.of(
                        nodes() + "/", DIGITS, path -> RequestFrames.setData(path, data));
        RequestTemplate read =
                RequestTemplate.of(
                        nodes() + "/", DIGITS, path -> RequestFrames.getData(path, false));
        int dataReply = RequestSource.STAT_REPLY + 4 + data.length;
        return switch (options.requests().workload()) {
            case READ -> random(thread, read, dataReply, write, 100);
            case EXISTS ->
                    random(
                            thread,
                            RequestTemplate.of(nodes() + "/", DIGITS, RequestFrames::exists),
                            RequestSource.STAT_REPLY,
                            write,
                            100);
            case CHILDREN ->
                    RequestSource.numbered(
                            RequestTemplate.of(nodes(), 0, RequestFrames::getChildren),
                            RequestSource.READ);
            case WRITE, DEPTH1 -> random(thread, read, dataReply, write, 0);
            case MIX -> random(thread, read, dataReply, write, options.requests().readPercent());
            case CREATE -> creating();
            case EPHEMERAL -> churning();
        };
    }

    private RequestSource random(
            int thread, RequestTemplate read, int readReply, RequestTemplate write, int percent) {
        // Each thread has its own seed, which is the same in every run.
        return RequestSource.random(
                read, readReply, write, percent, options.requests().znodes(), thread);
    }

    private RequestSource creating() {
        if (created.length == 0) {
            created = new long[options.load().connections()];
        }
        RequestSource creates =
                perConnection(
                        Long.MAX_VALUE, List.of(path -> RequestFrames.create(path, data, false)));
        // The clean-up needs these counts. Each slot belongs to one thread.
        RequestSource.Encoder counting =
                (connection, out, xid) -> {
                    created[connection.index()]++;
                    return creates.encoder().next(connection, out, xid);
                };
        return new RequestSource(counting, creates.longestRequest());
    }

    /** Each connection goes round a few names; no name comes again before it is deleted. */
    private RequestSource churning() {
        return perConnection(
                churnNames(),
                List.of(path -> RequestFrames.create(path, data, true), RequestFrames::delete));
    }

    private int churnNames() {
        return options.load().outstanding() + 1;
    }

    /** Removes all of it. */
    void cleanUp(Runner runner) {
        if (creates) {
            deleteCreated(runner);
            runner.run(delete(parents(), PARENT_DIGITS), options.load().connections());
        } else {
            runner.run(delete(nodes() + "/", DIGITS), options.requests().znodes());
            runner.run(delete(nodes(), 0), 1);
        }
        runner.run(delete(root, 0), 1);
    }

    /** Deletes up to the highest count on every connection, and ignores missing znodes. */
    private void deleteCreated(Runner runner) {
        long most = Arrays.stream(created).max().orElse(churnNames());
        runner.run(
                thread -> perConnection(Long.MAX_VALUE, List.of(RequestFrames::delete)),
                most * options.load().connections());
    }

    private RequestSource perConnection(long numbers, List<Function<String, byte[]>> requests) {
        return RequestSource.perConnection(
                options.load().connections(),
                numbers,
                connection ->
                        requests.stream()
                                .map(each -> RequestTemplate.of(parentOf(connection), DIGITS, each))
                                .toList());
    }
}
