package zabra.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.FileSystemDisk;
import zabra.storage.Snapshots;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

/**
 * Makes up hours in the life of an application with a queue and locks, and one or two culprits who
 * delete among them. It writes them as a server's files, and knows who meant which delete.
 */
final class AccidentStory {
    private static final String QUEUE = "/app/queue";
    private static final String LOCKS = "/app/locks";
    private static final String HOSTS = "/app/hosts";
    private static final long MINUTE = 60_000;

    /** A znode that a culprit has deleted, and that should come back. */
    record Loss(long session, String data) {}

    private enum Consumer {
        NONE,
        STEADY,
        LOCKING,
        SHORT_SESSIONS
    }

    final Map<String, Loss> losses = new TreeMap<>();

    /** The number of deletes that each session has asked for. */
    final Map<Long, Long> deletes = new HashMap<>();

    /** The ephemerals that went with their sessions. */
    long expired;

    private final Random random;
    private final List<LoggedTxn> log = new ArrayList<>();
    private final NavigableMap<String, String> tree = new TreeMap<>();
    private final Map<String, Long> owners = new TreeMap<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Consumer consumer;
    private final long producer;
    private final long worker;
    private long locker;
    private long sessions = 0x100_0000_0000_0000L;
    private long time = 1_700_000_000_000L;

    AccidentStory(int seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        consumer = Consumer.values()[seed % 4];
        producer = open();
        worker = open();
        locker = open();
        for (String path : List.of("/app", QUEUE, LOCKS, "/app/config", "/app/users")) {
            create(producer, path, false);
        }
        for (int i = 5 + random.nextInt(30); i > 0; i--) {
            create(producer, "/app/config/key-" + i, false);
            create(producer, "/app/users/user-" + i, false);
            add(producer, QUEUE, false);
        }
        pass(30 * MINUTE);
        if (seed % 3 == 1) {
            hostsThatLookEphemeral();
        }
        if (random.nextInt(3) == 0) {
            accident(pick("/app/config", "/app/users"));
            pass(pick(1000L, 5 * MINUTE, 120 * MINUTE));
        }
        accident(pick("/app", "/app", QUEUE));
        pass(pick(1000L, MINUTE));
        if (random.nextBoolean()) {
            close(worker);
        }
    }

    /** A culprit deletes persistent znodes whose names are like that of an ephemeral. */
    private void hostsThatLookEphemeral() {
        create(producer, HOSTS, false);
        List<String> hosts = List.of(HOSTS + "/db0", HOSTS + "/db1", HOSTS + "/db2");
        hosts.forEach(host -> create(producer, host, false));
        create(producer, HOSTS + "/web1", true);
        long session = open();
        hosts.forEach(host -> harm(session, host));
        close(session);
        pass(pick(1000L, 5 * MINUTE));
    }

    boolean hasShortConsumers() {
        return consumer == Consumer.SHORT_SESSIONS;
    }

    @SafeVarargs
    private <T> T pick(T... values) {
        return values[random.nextInt(values.length)];
    }

    private void accident(String top) {
        if (random.nextInt(3) == 0) {
            loop(top);
            return;
        }
        boolean oneShell = random.nextInt(4) == 0;
        long session = open();
        for (int left = random.nextInt(4); ; left--) {
            List<String> paths = childrenFirst(top, random.nextInt(3));
            int stop = left == 0 ? paths.size() : 1 + random.nextInt(paths.size());
            boolean busy = random.nextBoolean();
            for (String path : paths.subList(0, stop)) {
                if (busy && random.nextInt(4) == 0) {
                    work();
                }
                if (!harm(session, path)) {
                    break;
                }
            }
            if (left == 0 || !tree.containsKey(top)) {
                break;
            }
            if (!oneShell) {
                close(session);
            }
            pass(pick(1000L, 5000L, 20_000L, 3 * MINUTE));
            session = oneShell ? session : open();
        }
        if (random.nextInt(4) > 0) {
            close(session);
        }
    }

    private void loop(String top) {
        for (String path : childrenFirst(top, 0)) {
            long session = open();
            harm(session, path);
            close(session);
            time += 500;
            work();
        }
    }

    /** The order of the children is rising (0), falling (1) or random (2). */
    private List<String> childrenFirst(String top, int order) {
        List<String> children = children(top);
        if (order == 1) {
            Collections.reverse(children);
        } else if (order == 2) {
            Collections.shuffle(children, random);
        }
        List<String> paths = new ArrayList<>();
        children.forEach(child -> paths.addAll(childrenFirst(child, order)));
        paths.add(top);
        return paths;
    }

    private List<String> children(String parent) {
        List<String> children = new ArrayList<>(tree.subMap(parent + "/", parent + "0").keySet());
        children.removeIf(path -> path.lastIndexOf('/') > parent.length());
        return children;
    }

    /** Returns false if the znode has got a new child. */
    private boolean harm(long session, String path) {
        if (!children(path).isEmpty()) {
            return false;
        }
        if (tree.containsKey(path)) {
            if (!owners.containsKey(path)) {
                losses.put(path, new Loss(session, tree.get(path)));
            }
            delete(session, path);
        }
        return true;
    }

    private void pass(long millis) {
        long steps = Math.min(150, 3 + millis / 2000);
        for (int i = 0; i < steps; i++) {
            time += millis / steps;
            work();
        }
    }

    private void work() {
        switch (random.nextInt(10)) {
            case 0, 1, 2, 3 -> add(producer, QUEUE, false);
            case 4, 5, 6 -> consume();
            case 7, 8 -> {
                List<String> held = held(locker);
                if (held.isEmpty()) {
                    add(locker, LOCKS, true);
                } else {
                    delete(locker, held.getFirst());
                }
            }
            default -> {
                close(locker);
                locker = open();
            }
        }
    }

    private void consume() {
        List<String> jobs = children(QUEUE);
        if (jobs.isEmpty() || consumer == Consumer.NONE) {
            return;
        }
        long session = consumer == Consumer.SHORT_SESSIONS ? open() : worker;
        if (consumer == Consumer.LOCKING) {
            add(session, LOCKS, true);
        }
        delete(session, jobs.getFirst());
        held(session).forEach(lock -> delete(session, lock));
        if (session != worker) {
            close(session);
        }
    }

    private List<String> held(long session) {
        return owners.keySet().stream().filter(path -> owners.get(path) == session).toList();
    }

    private void add(long session, String parent, boolean ephemeral) {
        if (tree.containsKey(parent)) {
            int number = numbers.merge(parent, 1, Integer::sum) - 1;
            create(session, "%s/n-%010d".formatted(parent, number), ephemeral);
        }
    }

    private void create(long session, String path, boolean ephemeral) {
        String data = "data " + log.size();
        tree.put(path, data);
        if (ephemeral) {
            owners.put(path, session);
        }
        Slice bytes = Slice.of(data.getBytes(StandardCharsets.UTF_8));
        commit(session, new Txn.Create(OpCode.CREATE, path, bytes, Acl.OPEN, ephemeral, -1));
    }

    private void delete(long session, String path) {
        tree.remove(path);
        owners.remove(path);
        deletes.merge(session, 1L, Long::sum);
        commit(session, new Txn.Delete(OpCode.DELETE, path));
    }

    private long open() {
        commit(++sessions, new Txn.CreateSession(40_000));
        return sessions;
    }

    private void close(long session) {
        List<String> held = held(session);
        held.forEach(tree::remove);
        held.forEach(owners::remove);
        expired += held.size();
        commit(session, new Txn.CloseSession(held));
    }

    private void commit(long session, Txn txn) {
        time += 2;
        log.add(new LoggedTxn(session, 0, log.size() + 1, time, txn));
    }

    void write(Path dataDir) throws IOException {
        FileSystemDisk disk = new FileSystemDisk(dataDir.resolve("version-2"), true);
        new Snapshots(disk, disk, Snapshots.Compression.NONE)
                .write(new DataTree(TreeOptions.DEFAULT).image());
        try (TxnLog file = new TxnLog(disk, new TxnLogOptions(4096, 0, false))) {
            for (LoggedTxn txn : log) {
                JuteWriter out = new JuteWriter();
                txn.write(out);
                file.append(txn.zxid(), Slice.of(out.toByteArray()));
            }
            file.sync();
        }
    }
}
