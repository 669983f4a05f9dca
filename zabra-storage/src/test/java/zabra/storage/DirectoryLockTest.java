package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {
    @TempDir private Path directory;

    /** Another process: says whether it got the lock, and keeps it until its input ends. */
    static final class Holder {
        private Holder() {}

        public static void main(String[] args) throws IOException {
            try (DirectoryLock lock = DirectoryLock.take(Path.of(args[0]))) {
                say("taken");
                while (lock != null && System.in.read() >= 0) {
                    // Until told to end, or killed.
                }
            } catch (StorageException e) {
                say(e.getMessage());
            }
        }

        private static void say(String text) {
            System.out.println(text);
            System.out.flush();
        }
    }

    /** Another process: asks again and again who has the lock, as tools do. */
    static final class Asker {
        private Asker() {}

        public static void main(String[] args) throws IOException {
            Path directory = Path.of(args[0]);
            DirectoryLock.holder(directory);
            Holder.say("asking");
            while (ProcessHandle.current().parent().orElseThrow().pid()
                    == Long.parseLong(args[1])) {
                DirectoryLock.holder(directory);
            }
        }
    }

    /** Another process: says for each byte of its input whether somebody has the lock. */
    static final class Witness {
        private Witness() {}

        public static void main(String[] args) throws IOException {
            while (System.in.read() >= 0) {
                Holder.say(DirectoryLock.holder(Path.of(args[0])).isPresent() ? "held" : "free");
            }
        }
    }

    /** Another process: a tool that was suspended while it asked who has the lock. */
    static final class SuspendedAsker {
        private SuspendedAsker() {}

        public static void main(String[] args) throws IOException {
            try (FileChannel file = FileChannel.open(Path.of(args[0], DirectoryLock.NAME));
                    FileLock _ = file.lock(1, Long.MAX_VALUE - 1, true)) {
                Holder.say("asking");
                System.in.readAllBytes();
            }
        }
    }

    private Process holder() throws IOException {
        return start(Holder.class);
    }

    private Process start(Class<?> main) throws IOException {
        return new ProcessBuilder(
                        List.of(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                main.getName(),
                                directory.toString(),
                                Long.toString(ProcessHandle.current().pid())))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static String line(Process process) throws IOException {
        InputStream in = process.getInputStream();
        StringBuilder line = new StringBuilder();
        for (int letter = in.read(); letter >= 0 && letter != '\n'; letter = in.read()) {
            line.append((char) letter);
        }
        return line.toString();
    }

    @Test
    void aSecondServerOfOneProcessIsRefused() throws IOException {
        try (DirectoryLock lock = DirectoryLock.take(directory)) {
            assertThat(lock).isNotNull();
            assertThatThrownBy(() -> DirectoryLock.take(directory.resolve(".")))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining(directory.toString())
                    .hasMessageContaining("process " + ProcessHandle.current().pid());
        }
        DirectoryLock again = DirectoryLock.take(directory);
        again.close();
        again.close();
        DirectoryLock.take(directory).close();
    }

    @Test
    void anotherProcessIsRefusedAndItsDeathEndsItsLock() throws Exception {
        Process first = holder();
        assertThat(line(first)).isEqualTo("taken");
        assertThatThrownBy(() -> DirectoryLock.take(directory))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("process " + first.pid());
        assertThat(DirectoryLock.holder(directory)).hasValue(first.pid());
        first.destroyForcibly().waitFor();
        assertThat(DirectoryLock.holder(directory)).isEmpty();
        try (DirectoryLock lock = DirectoryLock.take(directory)) {
            assertThat(lock).isNotNull();
            assertThat(DirectoryLock.holder(directory)).hasValue(ProcessHandle.current().pid());
            // A vain attempt in this process takes nothing away from the lock.
            assertThatThrownBy(() -> DirectoryLock.take(directory))
                    .isInstanceOf(StorageException.class);
            Process second = holder();
            assertThat(line(second))
                    .contains(directory.toString())
                    .contains("process " + ProcessHandle.current().pid());
            second.waitFor();
        }
    }

    @Test
    void aToolThatAsksForTheHolderIsNotTakenForAServer() throws Exception {
        DirectoryLock.take(directory).close();
        Process asker = start(Asker.class);
        try {
            assertThat(line(asker)).isEqualTo("asking");
            for (int i = 0; i < 2000; i++) {
                assertThat(DirectoryLock.holder(directory)).isEmpty();
                DirectoryLock.take(directory).close();
            }
            assertThat(asker.isAlive()).isTrue();
        } finally {
            asker.destroyForcibly().waitFor();
        }
    }

    @Test
    void aSuspendedToolDoesNotHoldUpAStart() throws Exception {
        DirectoryLock.take(directory).close();
        Process asker = start(SuspendedAsker.class);
        try {
            assertThat(line(asker)).isEqualTo("asking");
            DirectoryLock.take(directory).close();
            try (DirectoryLock _ = DirectoryLock.take(directory)) {
                assertThat(line(holder())).contains("another server");
                asker.destroyForcibly().waitFor();
                Process witness = start(Witness.class);
                try (OutputStream questions = witness.getOutputStream()) {
                    String answer;
                    do {
                        questions.write(0);
                        questions.flush();
                        answer = line(witness);
                    } while (answer.equals("free"));
                    assertThat(answer).isEqualTo("held");
                }
            }
        } finally {
            asker.destroyForcibly().waitFor();
        }
        DirectoryLock.take(directory).close();
    }

    private DirectoryLock takeWithoutLocks(boolean server, List<String> warnings)
            throws IOException {
        return DirectoryLock.take(
                directory,
                server,
                warnings::add,
                _ -> {
                    throw new IOException("No locks available");
                });
    }

    @Test
    void withoutLocksAServerWarnsAndARestoreRefuses() throws IOException {
        List<String> warnings = new ArrayList<>();
        takeWithoutLocks(true, warnings).close();
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains(directory.toString(), "No locks available", "local_lock");
        assertThatThrownBy(() -> takeWithoutLocks(false, warnings)).hasMessage(warnings.getFirst());
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void withoutLocksAServerOfThisMachineIsStillFound() throws Exception {
        Process first = holder();
        try {
            assertThat(line(first)).isEqualTo("taken");
            assertThatThrownBy(() -> takeWithoutLocks(true, new ArrayList<>()))
                    .hasMessageContaining("another server, process " + first.pid());
        } finally {
            first.destroyForcibly().waitFor();
        }
        takeWithoutLocks(true, new ArrayList<>()).close();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/full")
    void aFullDiskDoesNotKeepAServerFromItsLock() throws IOException {
        List<String> warnings = new ArrayList<>();
        // A write to this device fails with ENOSPC.
        Path file =
                Files.createSymbolicLink(
                        directory.resolve(DirectoryLock.NAME), Path.of("/dev/full"));
        try (DirectoryLock lock = DirectoryLock.takeForServer(directory, warnings::add)) {
            lock.noteLogs(directory);
        } finally {
            Files.delete(file);
        }
        assertThat(warnings).singleElement().asString().contains(DirectoryLock.NAME, "Make room");
    }

    /** A process loses its lock when any of its threads closes the file. */
    @Test
    void aThreadThatReadsTheFileDoesNotEndTheLock() throws Exception {
        DirectoryLock.take(directory).close();
        Process witness = start(Witness.class);
        AtomicBoolean done = new AtomicBoolean();
        FutureTask<Void> reader =
                new FutureTask<>(() -> {
                    while (!done.get()) {
                        DirectoryLock.logs(directory);
                    }
                    return null;
                });
        Thread.ofPlatform().start(reader);
        try {
            for (int i = 0; i < 1000; i++) {
                try (DirectoryLock _ = DirectoryLock.take(directory)) {
                    witness.getOutputStream().write(0);
                    witness.getOutputStream().flush();
                    assertThat(line(witness)).isEqualTo("held");
                }
            }
        } finally {
            done.set(true);
            witness.destroyForcibly().waitFor();
            reader.get();
        }
    }

    /** Released servers lock the whole file. */
    @Test
    void aReleasedServerAndANewOneExcludeEachOther() throws Exception {
        DirectoryLock.take(directory).close();
        try (FileChannel file =
                FileChannel.open(directory.resolve(DirectoryLock.NAME), StandardOpenOption.WRITE)) {
            try (FileLock _ = file.lock()) {
                Process refused = holder();
                assertThat(line(refused)).contains("another server");
                refused.waitFor();
            }
            Process server = holder();
            assertThat(line(server)).isEqualTo("taken");
            assertThat(file.tryLock()).isNull();
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void itIsNotedWhereTheLogsAre() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Path logs = Files.createDirectory(directory.resolve("logs"));
        assertThat(DirectoryLock.logs(data)).isEmpty();
        try (DirectoryLock lock = DirectoryLock.take(data)) {
            assertThat(DirectoryLock.logs(data)).isEmpty();
            lock.noteLogs(logs);
            assertThat(DirectoryLock.logs(data)).contains(logs.toRealPath());
        }
        // A command that only locks it does not know, and leaves the note.
        DirectoryLock.take(data).close();
        assertThat(DirectoryLock.logs(data)).contains(logs.toRealPath());
        try (DirectoryLock lock = DirectoryLock.take(data)) {
            lock.noteLogs(data);
        }
        Path moved = Files.move(data, directory.resolve("moved"));
        assertThat(DirectoryLock.logs(moved)).contains(moved.toRealPath());
    }

    /** Versions up to 0.1 read 32 bytes, and take nothing but a number. */
    @Test
    void theFileBeginsWithTheProcessAndNothingElse() throws IOException {
        try (DirectoryLock lock = DirectoryLock.take(directory)) {
            lock.noteLogs(directory);
        }
        byte[] text = Files.readAllBytes(directory.resolve("zabra.lock"));
        assertThat(new String(text, 0, 32, StandardCharsets.US_ASCII).strip())
                .isEqualTo(Long.toString(ProcessHandle.current().pid()));
    }

    @Test
    void theFileIsNeitherLogNorSnapshot() throws IOException {
        DirectoryLock.take(directory).close();
        FileSystemDisk disk = new FileSystemDisk(directory, false);
        assertThat(disk.list()).containsExactly("zabra.lock");
        Recovery.Recovered recovered =
                new Recovery(disk, disk, RecoveryOptions.DEFAULT)
                        .recover(new Histories.Collected());
        assertThat(recovered.lastZxid()).isZero();
        assertThat(Files.exists(directory.resolve("zabra.lock"))).isTrue();
        assertThatThrownBy(() -> DirectoryLock.take(directory.resolve("absent")))
                .isInstanceOf(NoSuchFileException.class);
    }
}
