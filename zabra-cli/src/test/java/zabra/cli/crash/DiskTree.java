package zabra.cli.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import zabra.storage.DiskFile;
import zabra.storage.SimulatedDisk;

/**
 * Directories and files that know what is durable. Each of them is a numbered node with a {@link
 * SimulatedDisk} of its own. A file's disk holds its bytes. A directory's disk has one file for
 * each entry, whose length is the number of the node. So the sync of a file does not save its name,
 * and the sync of a directory saves neither its own name nor the bytes of its files.
 *
 * <p>The tree records its steps, and {@link #after} repeats them.
 */
final class DiskTree {
    static final int ROOT = 0;
    private static final String BYTES = "bytes";
    private static final Pattern RANDOM_NUMBER =
            Pattern.compile("(?<=\\.)\\d++(?=\\.tmp)|(?<=unpacked)\\d+");

    /** What a step needs of the disk. */
    enum Kind {
        TAKES_SPACE,
        FREES_SPACE,
        SYNC,
        POWER_CUT
    }

    /** The effect of a step, on this tree or on one that repeats it. */
    interface Effect {
        void applyTo(DiskTree tree) throws IOException;
    }

    record Step(Kind kind, String text, Effect effect) {}

    /** Decides whether an operation fails. */
    interface Fault {
        boolean hits(Kind kind, String text);
    }

    /**
     * @param unsynced the positions of the steps that a power cut can undo. Of a file only the
     *     first, which stands for all its writes
     */
    private record Node(boolean directory, SimulatedDisk disk, List<Integer> unsynced) {}

    private final List<Node> nodes = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private Fault fault = (_, _) -> false;

    DiskTree() {
        nodes.add(new Node(true, new SimulatedDisk(), new ArrayList<>()));
    }

    /** A new tree that has done these steps. */
    static DiskTree after(List<Step> steps) {
        DiskTree tree = new DiskTree();
        steps.forEach(tree::take);
        return tree;
    }

    List<Step> steps() {
        return List.copyOf(steps);
    }

    void setFault(Fault next) {
        fault = next;
    }

    // Reading.

    boolean isDirectory(int node) {
        return nodes.get(node).directory();
    }

    List<String> list(int directory) {
        return disk(directory).list();
    }

    /** Returns -1 if there is no such entry. */
    int find(int directory, String name) throws IOException {
        return isDirectory(directory) && disk(directory).exists(name)
                ? (int) disk(directory).size(name)
                : -1;
    }

    long size(int node) throws IOException {
        return isDirectory(node) ? 0 : disk(node).size(BYTES);
    }

    int read(int file, long position, byte[] target) throws IOException {
        return disk(file).openForRead(BYTES).read(position, target, 0, target.length);
    }

    byte[] content(int file) throws IOException {
        byte[] bytes = new byte[(int) size(file)];
        read(file, 0, bytes);
        return bytes;
    }

    /** The positions of the steps that a power cut can undo. */
    List<Integer> unsynced() {
        return nodes.stream().flatMap(node -> node.unsynced().stream()).sorted().toList();
    }

    /** Differs if a program can tell two trees apart, now or after a power cut. */
    String fingerprint() throws IOException {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
        StringBuilder names = new StringBuilder();
        describe(ROOT, names, digest);
        unsynced().forEach(step -> names.append(steps.get(step).text()));
        // Temporary files have random numbers in their names.
        String text = RANDOM_NUMBER.matcher(names).replaceAll("");
        return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    private void describe(int node, StringBuilder names, MessageDigest bytes) throws IOException {
        if (!isDirectory(node)) {
            names.append(size(node));
            bytes.update(content(node));
            return;
        }
        for (String name : list(node)) {
            describe(find(node, name), names.append(name).append('('), bytes);
            names.append(')');
        }
    }

    // Operations. Each is one step, and each can fail. The text names it in a report.

    int create(int directory, String name, boolean isDirectory, String text) throws IOException {
        int node = nodes.size();
        attempt(
                Kind.TAKES_SPACE,
                text,
                tree -> {
                    SimulatedDisk disk = new SimulatedDisk();
                    if (!isDirectory) {
                        disk.open(BYTES).close();
                        disk.syncDirectory();
                    }
                    tree.nodes.add(new Node(isDirectory, disk, new ArrayList<>()));
                    tree.addEntry(directory, name, node);
                });
        return node;
    }

    void link(int directory, String name, int node, String text) throws IOException {
        attempt(Kind.TAKES_SPACE, text, tree -> tree.addEntry(directory, name, node));
    }

    void remove(int directory, String name, String text) throws IOException {
        attempt(Kind.FREES_SPACE, text, tree -> tree.change(directory).delete(name));
    }

    void rename(int directory, String from, String to, String text) throws IOException {
        attempt(Kind.TAKES_SPACE, text, tree -> tree.change(directory).rename(from, to));
    }

    /** A write that fails has written half of its bytes. */
    void write(int file, long position, byte[] bytes, String text) throws IOException {
        boolean fails = fault.hits(Kind.TAKES_SPACE, text);
        int length = fails ? bytes.length / 2 : bytes.length;
        take(
                new Step(
                        Kind.TAKES_SPACE,
                        text,
                        tree -> tree.change(file).open(BYTES).write(position, bytes, 0, length)));
        if (fails) {
            throw new Failure();
        }
    }

    void truncate(int file, long size, String text) throws IOException {
        attempt(Kind.FREES_SPACE, text, tree -> tree.change(file).open(BYTES).truncate(size));
    }

    void sync(int node, String text) throws IOException {
        attempt(
                Kind.SYNC,
                text,
                tree -> {
                    if (tree.isDirectory(node)) {
                        tree.disk(node).syncDirectory();
                    } else {
                        tree.disk(node).open(BYTES).sync();
                    }
                    tree.nodes.get(node).unsynced().clear();
                });
    }

    /**
     * Afterwards all that is left is durable.
     *
     * @param lost a part of {@link #unsynced}
     * @param tearSeed if it is not 0, a file keeps some sectors of its lost writes
     */
    static Step powerCut(Set<Integer> lost, long tearSeed) {
        return new Step(
                Kind.POWER_CUT,
                "power cut",
                tree -> tree.nodes.forEach(node -> crash(node, lost, tearSeed)));
    }

    void cutPower(Set<Integer> lost) {
        take(powerCut(lost, 0));
    }

    /** An operation that the {@link Fault} has hit. */
    static final class Failure extends FileSystemException {
        private static final long serialVersionUID = 1;

        Failure() {
            super(null, null, "the simulated disk is full or has failed");
        }
    }

    private static void crash(Node node, Set<Integer> lost, long tearSeed) {
        if (node.unsynced().isEmpty()) {
            return;
        }
        Iterator<Integer> changes = node.unsynced().iterator();
        boolean losesBytes = !node.directory() && lost.contains(changes.next());
        node.disk()
                .crash(
                        losesBytes && tearSeed != 0
                                ? new SplittableRandom(tearSeed)
                                : new Answers(changes, lost, losesBytes));
        node.unsynced().clear();
    }

    /** {@link SimulatedDisk#crash} asks whether each name stays, and then how each file fares. */
    private record Answers(Iterator<Integer> names, Set<Integer> lost, boolean losesBytes)
            implements RandomGenerator {
        @Override
        public boolean nextBoolean() {
            return !lost.contains(names.next());
        }

        @Override
        public int nextInt(int bound) {
            return losesBytes ? 1 : 0;
        }

        @Override
        public long nextLong() {
            throw new UnsupportedOperationException(
                    "SimulatedDisk.crash calls nextLong, which this class does not control");
        }
    }

    private void addEntry(int directory, String name, int node) throws IOException {
        try (DiskFile entry = change(directory).open(name)) {
            entry.truncate(node);
            entry.sync();
        }
    }

    /** Notes that the present step changes a node. */
    private SimulatedDisk change(int number) {
        Node node = nodes.get(number);
        if (node.directory() || node.unsynced().isEmpty()) {
            node.unsynced().add(steps.size());
        }
        return node.disk();
    }

    private SimulatedDisk disk(int node) {
        return nodes.get(node).disk();
    }

    private void attempt(Kind kind, String text, Effect effect) throws IOException {
        if (fault.hits(kind, text)) {
            throw new Failure();
        }
        take(new Step(kind, text, effect));
    }

    private void take(Step step) {
        try {
            step.effect().applyTo(this);
        } catch (IOException e) {
            throw new UncheckedIOException(step.text(), e);
        }
        steps.add(step);
    }
}
