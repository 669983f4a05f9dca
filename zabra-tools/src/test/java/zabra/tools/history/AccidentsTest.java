package zabra.tools.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.FileSystemDisk;
import zabra.storage.Snapshots;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;

/** Finds accidents in logs whose times and purges the test decides. */
final class AccidentsTest {
    private static final long APP = 1;
    private static final long OPERATOR = 2;
    private static final long OTHER = 3;
    private static final long MINUTE = 60_000;

    @TempDir Path home;
    private final DataTree tree = new DataTree(PastTree.OPTIONS);
    private final List<String> warnings = new ArrayList<>();
    private FileSystemDisk disk;
    private TxnLog log;
    private long zxid;
    private long time;
    private Moment since = LogFilter.BEGINNING;

    @BeforeEach
    void aSubtree() throws IOException {
        disk = new FileSystemDisk(home.resolve("version-2"), true);
        snapshot();
        for (long session = APP; session <= OTHER; session++) {
            commit(session, new Txn.CreateSession(30_000));
        }
        create(APP, "", "/a", "/b", "/c", "/d");
        time += MINUTE;
    }

    @AfterEach
    void closeTheLog() throws IOException {
        log.close();
    }

    /** Also begins a new log file. */
    private void snapshot() throws IOException {
        new Snapshots(disk, disk, Snapshots.Compression.NONE).write(tree.image());
        if (log != null) {
            log.close();
        }
        log = new TxnLog(disk, new TxnLogOptions(4096, 0, false));
    }

    private void remove(String... names) throws IOException {
        for (String name : names) {
            Files.delete(disk.directory().resolve(name));
        }
    }

    private void commit(long session, Txn txn) throws IOException {
        LoggedTxn logged = new LoggedTxn(session, 0, ++zxid, time++, txn);
        tree.apply(logged, TreeListener.NONE);
        JuteWriter out = new JuteWriter();
        logged.write(out);
        log.append(zxid, Slice.of(out.toByteArray()));
        log.sync();
    }

    private void create(long session, String... names) throws IOException {
        for (String name : names) {
            commit(
                    session,
                    new Txn.Create(OpCode.CREATE, "/app" + name, null, Acl.OPEN, false, -1));
        }
    }

    private void delete(long session, String... names) throws IOException {
        for (String name : names) {
            commit(session, new Txn.Delete(OpCode.DELETE, "/app" + name));
        }
    }

    private Source source() throws IOException {
        return Source.open(home.toString(), null, home);
    }

    /** It has no heap, so that all sorting goes through the file. */
    private Accidents find() throws IOException {
        return Accidents.find(
                source(),
                new Accidents.Query("/app", since, Moment.END, Set.of()),
                new Scratch(home, 0),
                warnings::add,
                _ -> {});
    }

    private List<String> candidates() throws IOException {
        return find().candidates().stream().map(run -> run.session() + ":" + run.count()).toList();
    }

    @Test
    void aPauseDividesTheDeletesOfASession() throws IOException {
        delete(OPERATOR, "/a");
        time += 9_000;
        delete(OPERATOR, "/b");
        time += 10_000;
        delete(OPERATOR, "/c", "/d", "");
        assertThat(candidates()).containsExactly("2:2", "2:3");
        assertThat(find().mistake().doubts()).isEmpty();
    }

    @Test
    void anElectionDoesNotDivideARun() throws IOException {
        create(APP, "/n0000000001", "/n0000000002");
        delete(OPERATOR, "/n0000000001", "/n0000000002");
        time += 20_000;
        zxid = Zxid.of(1, 0);
        delete(OPERATOR, "/a", "/b", "/c", "/d", "");
        assertThat(candidates()).containsExactly("2:7");
    }

    @Test
    void createsDuringAnAccidentDoNotMakeItAHabit() throws IOException {
        create(APP, "/user-1", "/user-2", "/user-3", "/user-4");
        for (int i = 1; i <= 4; i++) {
            delete(OTHER, "/user-" + i);
            create(APP, "/user-1" + i);
        }
        delete(OPERATOR, "/a", "/b", "/c", "/d", "");
        assertThat(candidates()).containsExactly("3:4", "2:5");
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "100, 60000"})
    void aConsumerOfNumberedJobsIsOrdinary(int backlog, int pause) throws IOException {
        for (int i = 0; i < backlog + 5; i++) {
            create(APP, "/job-" + i);
            if (i >= backlog) {
                delete(OTHER, "/job-" + (i - backlog));
                time += pause;
            }
        }
        assertThat(candidates()).isEmpty();
    }

    @Test
    void aFirstAttemptThatStoppedInAQueueIsNamed() throws IOException {
        for (int i = 1; i <= 5; i++) {
            create(APP, "/n000000000" + i);
        }
        delete(APP, "/n0000000001", "/n0000000002", "/n0000000003");
        delete(OTHER, "/n0000000004", "/n0000000005");
        delete(OPERATOR, "/a", "/b", "/c", "/d", "");
        commit(OTHER, new Txn.CloseSession(null));
        assertThat(find().mistake().doubts())
                .singleElement()
                .asString()
                .contains("session 0x3", "--accident 0x11,0x13");
    }

    @Test
    void changesThatAreReadLaterFollowThoseInTheFile() throws IOException {
        try (SortedChanges changes = new SortedChanges("/app", new Scratch(home, 0))) {
            delete(APP, "/b", "/a");
            changes.load(source(), 9, _ -> {});
            changes.read();
            create(APP, "/a");
            changes.loadNewer(source(), _ -> {});
            List<String> found = new ArrayList<>();
            SortedChanges.Cursor cursor = changes.read();
            for (SortedChanges.Entry each = cursor.next(); each != null; each = cursor.next()) {
                found.add(each.kind() + " " + each.path());
            }
            assertThat(found)
                    .containsExactly(
                            "NEW_CHILD /app", "DELETE /app/a", "CREATE /app/a", "DELETE /app/b");
        }
    }

    @Test
    void oldAndSingleDeletesAreShownButDoNotCompeteWithTheRoot() throws IOException {
        delete(OTHER, "/a", "/b");
        time += 61 * MINUTE;
        delete(APP, "/c");
        delete(OPERATOR, "/d", "");
        assertThat(candidates()).containsExactly("2:2");
        assertThat(find().mistake().others())
                .extracting(ChangeRun::session)
                .containsExactly(APP, OTHER);
    }

    @Test
    void anotherThreadOfTheSessionDoesNotDivideARunAndLaterWorkIsNoPartOfIt() throws IOException {
        create(APP, "/n0000000007");
        delete(APP, "/a");
        create(APP, "/n0000000008");
        delete(APP, "/n0000000007", "/b");
        create(APP, "/n0000000009");
        delete(APP, "/n0000000008");
        assertThat(candidates()).containsExactly("1:3");
    }

    @Test
    void anEphemeralThatIsOlderThanTheLogIsOrdinary() throws IOException {
        commit(APP, new Txn.Create(OpCode.CREATE, "/app/leader", null, Acl.OPEN, true, -1));
        snapshot();
        delete(APP, "/leader");
        remove("snapshot.0", "log.1");
        assertThat(candidates()).isEmpty();
    }

    @Test
    void aRunWhoseBeginningWasPurgedIsRefusedUnlessTheUserAsksForThePart() throws IOException {
        delete(OPERATOR, "/a", "/b");
        snapshot();
        delete(OPERATOR, "/c", "/d", "");
        remove("snapshot.0");
        assertThatThrownBy(() -> find().mistake().before(source()))
                .hasMessageContainingAll("do not reach back", "no snapshot", "--since 0xb");
        remove("log.1");
        assertThatThrownBy(() -> find().mistake())
                .hasMessageContainingAll("do not reach back", "--since 0xb");
        since = new Moment(Moment.Kind.TIME, 5);
        assertThatThrownBy(() -> find().mistake()).hasMessageContaining("do not reach back");
        assertThat(warnings).singleElement().asString().startsWith("the files begin at 0xb ");
        since = new Moment(Moment.Kind.ZXID, 0xb);
        assertThat(find().mistake().before(source())).hasToString("before:0xb");
    }

    @Test
    void aRunThatBeginsWellInsideTheFilesNeedsNoOlderOnes() throws IOException {
        snapshot();
        create(APP, "/e");
        time += MINUTE;
        delete(OPERATOR, "/a", "/b");
        remove("snapshot.0", "log.1");
        assertThat(find().mistake().before(source())).hasToString("before:0xa");
        SessionSearch whole = new SessionSearch(OPERATOR, "/app", since, Moment.END);
        assertThatThrownBy(() -> whole.find(source(), _ -> {}, _ -> {}))
                .hasMessageContainingAll("whole life of session 0x2", "--since 0x9");
        SessionSearch part =
                new SessionSearch(OPERATOR, "/app", new Moment(Moment.Kind.ZXID, 9), Moment.END);
        assertThat(part.find(source(), _ -> {}, _ -> {}).runs()).hasSize(1);
    }

    @Test
    void aGapInARunOrAfterItIsNoticed() throws IOException {
        delete(OPERATOR, "/a");
        snapshot();
        delete(OPERATOR, "/b");
        snapshot();
        time += MINUTE;
        delete(OPERATOR, "/c", "/d", "");
        remove("log.a");
        assertThatThrownBy(() -> find().mistake()).hasMessageContaining("do not reach back");
        try (SortedChanges changes = new SortedChanges("/app", Scratch.in(home))) {
            assertThat(changes.load(source(), 9, _ -> {})).isPresent();
        }
        try (SortedChanges changes = new SortedChanges("/app", Scratch.in(home))) {
            assertThat(changes.load(source(), 0xb, _ -> {})).isEmpty();
        }
    }

    @Test
    void tooManyCandidatesAreNeverTakenForAll() throws IOException {
        for (int i = 0; i <= AccidentSearch.SUSPECTS_MAX; i++) {
            create(APP, "/" + "x".repeat(i + 1));
            delete(OTHER, "/" + "x".repeat(i + 1));
            time += MINUTE;
        }
        assertThat(find().isIncomplete()).isTrue();
        delete(OPERATOR, "/a", "/b", "/c", "/d", "");
        assertThat(find().isIncomplete()).isFalse();
        assertThat(candidates()).containsExactly("2:5");
    }

    @Test
    void theLogsRunsEndWithAPauseAndIgnoreOtherSessions() throws IOException {
        delete(OPERATOR, "/a");
        create(APP, "/e");
        delete(OPERATOR, "/b");
        time += MINUTE;
        delete(OPERATOR, "/c");
        List<String> found = new ArrayList<>();
        ChangeRuns runs =
                new ChangeRuns(run -> found.add(run.kind() + " " + run.count() + " " + run.path()));
        new LogSearch(
                        source(),
                        new LogFilter(List.of(), since, Moment.END, Set.of(), Set.of()),
                        runs,
                        warnings::add,
                        _ -> {})
                .search();
        runs.finish();
        assertThat(found)
                .containsExactly(
                        "CREATE 5 /app", "CREATE 1 /app/e", "DELETE 2 /app", "DELETE 1 /app/c");
        assertThat(warnings).isEmpty();
    }
}
