package zabra.tools.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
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
    private static final int KEPT_MAX = 20;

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
    private Deletes facts(Choice choice) throws IOException {
        return new DeleteSearch("/app", since, Moment.END, choice, KEPT_MAX)
                .read(source(), new Scratch(home, 0), warnings::add, _ -> {});
    }

    private Verdict decide(Choice choice) throws IOException {
        return Accidents.decide(facts(choice), choice);
    }

    private Verdict.Sure sure() throws IOException {
        return verdict(Verdict.Sure.class);
    }

    private Verdict.Unsure unsure() throws IOException {
        return verdict(Verdict.Unsure.class);
    }

    private <T extends Verdict> T verdict(Class<T> kind) throws IOException {
        Verdict verdict = decide(Choice.NONE);
        assertThat(verdict).isInstanceOf(kind);
        return kind.cast(verdict);
    }

    /** Each run as its session and its count. */
    private static List<String> text(List<ChangeRun> runs) {
        return runs.stream().map(run -> run.session() + ":" + run.count()).toList();
    }

    /** Deletes in a session of its own, as a command does. */
    private void command(long session, String... names) throws IOException {
        commit(session, new Txn.CreateSession(30_000));
        delete(session, names);
        commit(session, new Txn.CloseSession(null));
        time += 1000;
    }

    private void jobs(int count) throws IOException {
        for (int i = 1; i <= count; i++) {
            create(APP, job(i));
        }
    }

    private static String job(int number) {
        return "/n%010d".formatted(number);
    }

    @Test
    void aPauseDividesARunAndALongOneTheAccident() throws IOException {
        delete(OPERATOR, "/a");
        time += 9_000;
        delete(OPERATOR, "/b");
        time += 10_000;
        delete(OPERATOR, "/c");
        assertThat(text(sure().account().taken())).containsExactly("2:2", "2:1");
        time += MINUTE;
        delete(OPERATOR, "/d", "");
        assertThat(unsure().offers())
                .extracting(offer -> Account.count(offer.runs()))
                .containsExactly(3L, 2L, 5L);
    }

    @Test
    void aLoopOfShortSessionsIsOneAccident() throws IOException {
        long session = 10;
        for (String name : List.of("/a", "/b", "/c", "/d", "")) {
            command(session++, name);
        }
        assertThat(sure().account().taken()).hasSize(5);
        assertThat(sure().mistake().doubts()).isEmpty();
    }

    @Test
    void attemptsAfterAFailedOneAreOneAccidentAndTheConsumerStays() throws IOException {
        jobs(7);
        delete(OTHER, job(1));
        command(10, "/a", job(2));
        command(11, job(3), job(4));
        delete(OTHER, job(5));
        command(12, job(6));
        commit(OTHER, new Txn.CloseSession(null));
        Verdict.Sure sure = sure();
        assertThat(text(sure.account().taken())).containsExactly("10:2", "11:2", "12:1");
        assertThat(text(sure.account().ordinary())).containsExactly("3:2");
        assertThat(sure.wider()).isNull();
    }

    @Test
    void afterShortConsumersNoAttemptInAQueueIsSure() throws IOException {
        jobs(2);
        command(10, job(1));
        time += 61 * MINUTE;
        command(11, "/a");
        command(12, job(2));
        assertThat(unsure().offers())
                .extracting(offer -> text(offer.runs()))
                .containsExactly(List.of("11:1"), List.of("11:1", "12:1"));
    }

    @Test
    void aZnodeThatIsCreatedAgainEndsTheAccident() throws IOException {
        command(10, "/a");
        create(APP, "/a");
        command(11, "/b");
        Account account = sure().account();
        assertThat(text(account.taken())).containsExactly("11:1");
        assertThat(account.needless()).isEqualTo(1);
    }

    @Test
    void znodesThatTheApplicationCreatesAgainDoNotSeparateAttempts() throws IOException {
        command(10, "/a", "/b");
        create(APP, "/a");
        command(11, "/a");
        create(APP, "/a");
        command(12, "/a", "/c", "/d", "");
        assertThat(text(sure().account().taken())).containsExactly("10:2", "11:1", "12:4");
        create(OTHER, "", "/a", "/b", "/c", "/d");
        assertThat(sure().account().taken()).as("a second undo means the same").hasSize(3);
    }

    @Test
    void aDeleteOfTheApplicationDoesNotSeparateAttempts() throws IOException {
        command(10, "/a");
        delete(APP, "/b");
        command(11, "/c", "/d", "");
        assertThat(unsure().offers())
                .extracting(offer -> text(offer.runs()))
                .contains(List.of("10:1", "11:3"));
    }

    @Test
    void aDeleteThatHasSucceededIsNoAttemptAtTheNextOne() throws IOException {
        create(APP, "/a/old");
        command(10, "/a/old", "/a");
        create(APP, "/a", "/a/new");
        command(11, "/a/new", "/a");
        assertThat(unsure().reason()).isEqualTo(Verdict.Reason.SEVERAL_ACCIDENTS);
    }

    @Test
    void aSlowSessionThatHasEndedIsAConsumer() throws IOException {
        jobs(4);
        commit(10, new Txn.CreateSession(30_000));
        for (int i = 1; i <= 4; i++) {
            time += 5000;
            delete(10, job(i));
        }
        commit(10, new Txn.CloseSession(null));
        assertThat(text(verdict(Verdict.NoAccident.class).account().ordinary()))
                .containsExactly("10:4");
    }

    @Test
    void theDeletesOfTheServersAndOfAnUndoAreCounted() throws IOException {
        commit(OTHER, new Txn.Create(OpCode.CREATE, "/app/lock", null, Acl.OPEN, true, -1));
        commit(OTHER, new Txn.CloseSession(List.of("/app/lock")));
        commit(0, new Txn.Delete(OpCode.DELETE_CONTAINER, "/app/a"));
        commit(
                APP,
                new Txn.Multi(
                        List.of(
                                new Txn.Create(OpCode.CREATE, "/app/x", null, Acl.OPEN, false, -1),
                                new Txn.Delete(OpCode.DELETE, "/app/x"))));
        assertThat(verdict(Verdict.NoAccident.class).account())
                .isEqualTo(new Account(3, List.of(), List.of(), List.of(), 0, 3));
    }

    @Test
    void anElectionDoesNotDivideARun() throws IOException {
        create(APP, "/n0000000001", "/n0000000002");
        delete(OPERATOR, "/n0000000001", "/n0000000002");
        time += 20_000;
        zxid = Zxid.of(1, 0);
        delete(OPERATOR, "/a", "/b", "/c", "/d", "");
        assertThat(text(sure().account().taken())).containsExactly("2:7");
    }

    @Test
    void createsDuringAnAccidentDoNotMakeItAHabit() throws IOException {
        create(APP, "/user-1", "/user-2", "/user-3", "/user-4");
        for (int i = 1; i <= 4; i++) {
            delete(OTHER, "/user-" + i);
            create(APP, "/user-1" + i);
        }
        delete(OPERATOR, "/a", "/b", "/c", "/d", "");
        assertThat(text(unsure().account().taken())).containsExactly("3:4", "2:5");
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
        verdict(Verdict.NoAccident.class);
    }

    @Test
    void attemptsThatStoppedInAQueueAreOfferedTogether() throws IOException {
        jobs(5);
        delete(APP, job(1));
        command(10, job(2), job(3));
        command(11, job(4));
        assertThat(text(unsure().account().taken())).containsExactly("10:2", "11:1");
        command(12, job(5), "/a", "/b", "/c", "/d", "");
        assertThat(unsure().reason()).isEqualTo(Verdict.Reason.ATTEMPTS_OR_CONSUMERS);
        assertThat(unsure().offers())
                .extracting(offer -> text(offer.runs()))
                .containsExactly(List.of("12:6"), List.of("10:2", "11:1", "12:6"));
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
    void oldDeletesStayButASingleOneCompetesWithTheRoot() throws IOException {
        delete(OTHER, "/a", "/b");
        time += 61 * MINUTE;
        delete(APP, "/c");
        delete(OPERATOR, "/d", "");
        assertThat(text(unsure().account().taken())).containsExactly("1:1", "2:2");
        Verdict.Sure all = (Verdict.Sure) decide(new Choice(true, List.of()));
        assertThat(text(all.account().unusual())).containsExactly("3:2");
        assertThat(((Verdict.Sure) decide(all.wider().choice())).account().staying()).isZero();
    }

    @Test
    void anotherThreadOfTheSessionDoesNotDivideARunAndLaterWorkIsNoPartOfIt() throws IOException {
        create(APP, "/n0000000007");
        delete(APP, "/a");
        create(APP, "/n0000000008");
        delete(APP, "/n0000000007", "/b");
        create(APP, "/n0000000009");
        delete(APP, "/n0000000008");
        assertThat(text(sure().account().taken())).containsExactly("1:3");
        assertThat(text(sure().account().ordinary())).containsExactly("1:1");
    }

    @Test
    void anEphemeralThatIsOlderThanTheLogIsOrdinary() throws IOException {
        commit(APP, new Txn.Create(OpCode.CREATE, "/app/leader", null, Acl.OPEN, true, -1));
        snapshot();
        delete(APP, "/leader");
        remove("snapshot.0", "log.1");
        verdict(Verdict.NoAccident.class);
    }

    @Test
    void aRunWhoseBeginningWasPurgedIsRefusedUnlessTheUserAsksForThePart() throws IOException {
        delete(OPERATOR, "/a", "/b");
        snapshot();
        delete(OPERATOR, "/c", "/d", "");
        remove("snapshot.0");
        assertThatThrownBy(() -> sure().mistake().before(source()))
                .hasMessageContainingAll("do not reach back", "no snapshot", "--since 0xb");
        remove("log.1");
        assertThat(verdict(Verdict.CutOff.class).run().first().zxid()).isEqualTo(0xb);
        since = new Moment(Moment.Kind.TIME, 5);
        verdict(Verdict.CutOff.class);
        assertThat(warnings).singleElement().asString().startsWith("the files begin at 0xb ");
        since = new Moment(Moment.Kind.ZXID, 0xb);
        assertThat(sure().mistake().before(source())).hasToString("before:0xb");
    }

    @Test
    void aRunThatBeginsWellInsideTheFilesNeedsNoOlderOnes() throws IOException {
        snapshot();
        create(APP, "/e");
        time += MINUTE;
        delete(OPERATOR, "/a", "/b");
        remove("snapshot.0", "log.1");
        assertThat(sure().mistake().before(source())).hasToString("before:0xa");
        SessionSearch whole = new SessionSearch(OPERATOR, "/app", since, Moment.END);
        assertThatThrownBy(() -> whole.find(source(), _ -> {}, _ -> {}))
                .hasMessageContainingAll("whole life of session 0x2", "--since 0x9");
        SessionSearch part =
                new SessionSearch(OPERATOR, "/app", new Moment(Moment.Kind.ZXID, 9), Moment.END);
        assertThat(part.find(source(), _ -> {}, _ -> {}).runs()).hasSize(1);
    }

    @Test
    void aLoopWhoseBeginningMayBePurgedGivesAWarning() throws IOException {
        command(10, "/a");
        snapshot();
        command(11, "/b");
        assertThat(sure().mistake().doubts()).isEmpty();
        remove("snapshot.0", "log.1");
        assertThat(sure().mistake().doubts())
                .singleElement()
                .asString()
                .contains("earlier attempts");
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
        assertThat(decide(new Choice(true, List.of()))).isInstanceOf(Verdict.CutOff.class);
        try (SortedChanges changes = new SortedChanges("/app", Scratch.in(home))) {
            assertThat(changes.load(source(), 9, _ -> {})).isPresent();
        }
        try (SortedChanges changes = new SortedChanges("/app", Scratch.in(home))) {
            assertThat(changes.load(source(), 0xb, _ -> {})).isEmpty();
        }
    }

    @Test
    void tooManyCandidatesAreNeverTakenForAllAndStillCounted() throws IOException {
        int count = 2 * KEPT_MAX + 7;
        List<String> names = IntStream.range(0, count).mapToObj(i -> "/user-" + i).toList();
        create(APP, names.toArray(String[]::new));
        for (int i = 0; i < count; i++) {
            command(10 + i, names.get(i));
        }
        Verdict.Unsure all = (Verdict.Unsure) decide(new Choice(true, List.of()));
        assertThat(all.reason()).isEqualTo(Verdict.Reason.TOO_MANY_RUNS);
        assertThat(all.account().unnamed()).isEqualTo(7);
        assertThat(all.account().total()).isEqualTo(count);
        time += 61 * MINUTE;
        delete(OPERATOR, "/a", "/b", "/c", "/d", "");
        assertThat(text(sure().account().taken())).containsExactly("2:5");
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
                        new LogFilter(_ -> true, since, Moment.END, Set.of(), Set.of()),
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
