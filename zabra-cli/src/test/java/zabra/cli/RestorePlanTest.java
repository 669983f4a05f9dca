package zabra.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.access.StoredAccess;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.ZabraServer;
import zabra.storage.FileSystemDisk;
import zabra.storage.NewestLog;
import zabra.storage.Snapshots;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;
import zabra.tools.data.DirectorySwap;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.Replay;
import zabra.tools.history.Source;
import zabra.tree.DataTree;
import zabra.tree.EnsembleId;
import zabra.tree.TreeListener;

/** The plan, its command and the way back, on the files of stopped members. */
final class RestorePlanTest {
    private static final long HOUR_MILLIS = 3_600_000;

    private long now = System.currentTimeMillis();

    @TempDir Path home;
    private Path one;
    private Path two;

    @BeforeEach
    void writeTwoMembers() throws IOException {
        one = member("one", "/a", 5);
        two = member("two", "/a", 4);
    }

    /** Transaction N of epoch 1 creates a znode, 10 - N hours ago. */
    private Path member(String name, String prefix, int count) throws IOException {
        Path data = home.resolve(name);
        FileSystemDisk disk = new FileSystemDisk(data.resolve("version-2"), true);
        DataTree tree = new DataTree(PastTree.OPTIONS);
        new Snapshots(disk, disk, Snapshots.Compression.NONE).write(tree.image());
        try (TxnLog log = new TxnLog(disk, new TxnLogOptions(0, 0, false))) {
            for (int i = 1; i <= count; i++) {
                long zxid = Zxid.of(1, i);
                long time = now - (10 - i) * HOUR_MILLIS;
                Txn create = new Txn.Create(OpCode.CREATE, prefix + i, null, Acl.OPEN, false, -1);
                tree.apply(new LoggedTxn(1, 0, zxid, time, create), TreeListener.NONE);
                JuteWriter out = new JuteWriter();
                new LoggedTxn(1, 0, zxid, time, create, true, tree.digest()).write(out);
                log.append(zxid, Slice.of(out.toByteArray()));
            }
            log.sync();
        }
        setEpochs(data, 1, 1);
        return data;
    }

    private static void setEpochs(Path data, long accepted, long current) throws IOException {
        Files.writeString(data.resolve("version-2/acceptedEpoch"), Long.toString(accepted));
        Files.writeString(data.resolve("version-2/currentEpoch"), Long.toString(current));
    }

    private static List<Long> epochs(Path data) throws IOException {
        return List.of(
                Long.parseLong(Files.readString(data.resolve("version-2/acceptedEpoch"))),
                Long.parseLong(Files.readString(data.resolve("version-2/currentEpoch"))));
    }

    private static Run restore(Path data, String... options) {
        List<String> words = new ArrayList<>(List.of("restore", data.toString()));
        words.addAll(List.of(options));
        return Run.of(words.toArray(String[]::new));
    }

    private static String succeeded(Run run) {
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }

    private static String refused(Run run) {
        assertThat(run.code()).as(run.out()).isEqualTo(1);
        return run.err();
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().toList().getLast().group(1);
    }

    /** Runs the last command of a text on a server. Real servers have the same paths. */
    private Run type(Path data, String text) {
        String line = find("(?m)^  zabra (.*)$", text);
        return Run.of(line.replace(line.split(" ", -1)[1], data.toString()).split(" ", -1));
    }

    private Run goBack(Path data, String restored) {
        return restore(data, "--back", find("--back (\\w+)", restored));
    }

    /** Plans the moment between the third and the fourth transaction. */
    private String plan(Path data) {
        return succeeded(restore(data, "--plan", "--at", "6h30m"));
    }

    private static long epochOf(String plan) {
        return Long.parseLong(find("--epoch (\\d+)", plan));
    }

    private static String state(Path data) {
        return succeeded(
                restore(
                        data,
                        "--plan",
                        "--from",
                        data.toString(),
                        "--log",
                        data.toString(),
                        "--json"));
    }

    private static int znodes(Path data) {
        return Integer.parseInt(find("\"znodes\":(\\d+),\"sessions", state(data)));
    }

    @Test
    void refusesDirectoriesInWhichTheServerWouldNotFindTheFiles() throws IOException {
        String[] options = {"--replace", "--from", two.toString()};
        Path files = one.resolve("version-2");
        assertThat(refused(restore(files, options))).contains("zoo.cfg, or " + one);
        assertThat(refused(restore(one, "--log", files.toString(), "--plan", "--at", "end")))
                .contains("zoo.cfg, or " + one);
        assertThat(files.resolve("version-2")).doesNotExist();

        Path conf = Files.createDirectory(home.resolve("conf"));
        Path config = Files.writeString(conf.resolve("zoo.cfg"), "dataDir=" + one + "\n");
        assertThat(refused(restore(conf, options))).contains("Give " + config);
        assertThat(conf.resolve("version-2")).doesNotExist();

        Files.writeString(config, "dataDir=" + conf + "\n");
        assertThat(succeeded(restore(conf, options))).contains("would replace, in " + conf);
    }

    @Test
    void aRelativeMomentGivesOneCommandAndOneTree() throws IOException {
        String plan = plan(one);

        assertThat(plan)
                .containsPattern("after transaction 0x100000003 \\(\\d{4}-")
                .startsWith("This discards 2 transactions of the last 60 minutes, and 2 znodes.")
                .containsPattern("this server ends at 0x100000005 \\(\\d{4}-")
                .contains("Znodes afterwards: 7.");
        assertThat(one.resolve("saved-1")).doesNotExist();
        String first = succeeded(type(one, plan));
        String second = succeeded(type(two, plan));
        String snapshot = "version-2/snapshot." + find("New zxid: 0x(\\w+)", plan);
        assertThat(one.resolve(snapshot)).hasSameBinaryContentAs(two.resolve(snapshot));
        assertThat(find("--back (\\w+)", first)).isEqualTo(find("--back (\\w+)", second));
    }

    @Test
    void theCommandRefusesAnotherTreeAndAShorterLog() throws IOException {
        String plan = plan(one);
        Path other = member("other", "/b", 5);
        Path behind = member("behind", "/a", 2);

        assertThat(refused(type(other, plan))).contains("has another tree at that moment");
        assertThat(refused(type(behind, plan)))
                .contains("do not have the moment", "a copy of the saved-N")
                .doesNotContain("'end'");
        assertThat(other.resolve("saved-1")).doesNotExist();
        assertThat(behind.resolve("saved-1")).doesNotExist();
    }

    @Test
    void electionsAfterThePlanDoNotSpoilIt() throws IOException {
        String plan = plan(one);
        setEpochs(two, 900, 899);
        succeeded(type(two, plan));
    }

    @Test
    void aServerThatWasLeftOutIsRestoredLaterAndKeepsItsPromise() throws IOException {
        String plan = plan(one);
        long epoch = epochOf(plan);
        setEpochs(two, epoch + 1, 1);

        succeeded(type(two, plan));
        succeeded(type(two, plan));

        assertThat(epochs(two)).containsExactly(epoch + 1, epoch);
    }

    @Test
    void anOldCommandIsRefusedOnceItsTreeHasServed() throws IOException {
        String plan = plan(one);
        succeeded(type(one, plan));
        Files.createFile(
                one.resolve("version-2/log." + Long.toHexString(Zxid.of(epochOf(plan) + 1, 1))));
        setEpochs(one, epochOf(plan) + 1, epochOf(plan) + 1);
        setEpochs(two, epochOf(plan) + 1, epochOf(plan) + 1);

        assertThat(refused(type(two, plan))).contains("this plan is out of date");
        assertThat(refused(type(one, plan))).contains("this plan is out of date");
    }

    @Test
    void aSecondRestoreOfOneBackupGetsAHigherEpoch() throws IOException {
        Path archive = archiveOf(one);
        String first = succeeded(restore(two, "--plan", "--from", archive.toString()));
        succeeded(type(two, first));
        setEpochs(two, epochOf(first) + 5000, epochOf(first) + 5000);

        String second = succeeded(restore(two, "--plan", "--from", archive.toString()));

        assertThat(epochOf(second)).isGreaterThan(epochOf(first) + 5000);
        succeeded(type(two, second));
    }

    @Test
    void goingBackBeforeAnyStartLeavesEachServerAsItWas() throws IOException {
        String restored = succeeded(type(one, plan(one)));

        Run back = goBack(one, restored);
        assertThat(succeeded(back)).contains("ends at 0x100000005");
        assertThat(back.err()).isEmpty();

        assertThat(epochs(one)).containsExactly(1L, 1L);
        assertThat(znodes(one)).isEqualTo(9);
        assertThat(succeeded(goBack(one, restored))).contains("has already gone back");
        assertThat(one.resolve("saved-3")).doesNotExist();
    }

    @Test
    void goingBackLaterKeepsEachLogAndItsEpochAndRaisesTheAcceptedOne() throws IOException {
        String plan = plan(one);
        long epoch = epochOf(plan);
        String restored = succeeded(type(one, plan));
        succeeded(type(two, plan));
        setEpochs(one, epoch + 3, epoch + 3);
        setEpochs(two, epoch + 2, epoch + 1);

        assertThat(goBack(one, restored).err()).isEmpty();
        succeeded(goBack(two, restored));

        assertThat(epochs(one)).containsExactly(epoch + 1000, 1L).isEqualTo(epochs(two));
        assertThat(List.of(znodes(one), znodes(two))).containsExactly(9, 8);
        String log = "version-2/log.100000001";
        assertThat(Files.isSameFile(one.resolve(log), one.resolve("saved-1/" + log))).isFalse();
    }

    @Test
    void theWayBackSkipsARestoreThatNeverServed() {
        succeeded(type(one, plan(one)));
        String from = one.resolve("saved-1").toString();
        String second = succeeded(restore(one, "--plan", "--from", from, "--at", "0x100000002"));

        succeeded(goBack(one, succeeded(type(one, second))));

        assertThat(znodes(one)).isEqualTo(9);
    }

    @Test
    void theWayBackNamesTheRightCopyAfterAnOlderOneWasDeleted() throws IOException {
        succeeded(type(one, plan(one)));
        Files.move(one.resolve("saved-1"), home.resolve("moved"));
        Files.createDirectory(one.resolve("saved-7"));
        String second = succeeded(restore(one, "--plan", "--from", two.toString()));
        String restored = succeeded(type(one, second));

        assertThat(succeeded(goBack(one, restored)))
                .contains("restore is in " + one.resolve("saved-8"));
        assertThat(znodes(one)).isEqualTo(7);
    }

    @Test
    void aServerThatWasLeftOutDoesNotUndoAnOlderRestore() throws IOException {
        String restored = succeeded(type(one, plan(one)));
        assertThat(refused(goBack(two, restored))).contains("has no record of a restore");

        succeeded(restore(two, "--replace", "--from", two.toString(), "--at", "0x100000002"));
        assertThat(refused(goBack(two, restored))).contains("was left out", "start it as it is");
        assertThat(refused(restore(two, "--back"))).contains("nothing was changed", "--back 0x7d0");
        assertThat(znodes(two)).isEqualTo(6);
    }

    @Test
    void goingBackIsRefusedLongAfterTheRestoreAndWithoutTheOldFiles() throws IOException {
        String plan = plan(one);
        String restored = succeeded(type(one, plan));
        setEpochs(one, epochOf(plan) + 1000, epochOf(plan) + 1000);
        assertThat(refused(goBack(one, restored))).contains("use --plan --from");

        DirectorySwap.delete(one.resolve("saved-1/version-2"));
        assertThat(refused(goBack(one, restored))).contains("are gone from");
        assertThat(znodes(one)).isEqualTo(7);
    }

    @Test
    void aSingleServerGoesBackToHigherZxids() throws Exception {
        Files.delete(one.resolve("version-2/acceptedEpoch"));
        Files.delete(one.resolve("version-2/currentEpoch"));
        String plan = plan(one);
        String restored = succeeded(type(one, plan));
        try (ZabraServer server = TestServer.start(one, "preAllocSize=64")) {
            succeeded(Run.of("create", "/b", "1", "-s", "127.0.0.1:" + server.clientPort()));
        }

        succeeded(goBack(one, restored));

        assertThat(znodes(one)).isEqualTo(9);
        long zxid = Long.decode(find("\"moment\":\\{\"zxid\":\"(\\w+)", state(one)));
        assertThat(Zxid.epoch(zxid)).isGreaterThan(epochOf(plan));
    }

    @Test
    void aPartOfTheCommandIsRefused() {
        assertThat(restore(one, "--replace", "--tree", "1f").code()).isEqualTo(2);
        assertThat(restore(one, "--plan").err()).contains("--plan needs a moment");
        assertThat(restore(one, "--back", "0x1", "--at", "end").code()).isEqualTo(2);
    }

    @Test
    void aDamagedLogIsRescuedOnlyOnRequestAndBackupNamesTheWay() throws IOException {
        Path log = one.resolve("version-2/log.100000001");
        byte[] bytes = Files.readAllBytes(log);
        bytes[new String(bytes, ISO_8859_1).indexOf("/a4")] ^= 1;
        Files.write(log, bytes);
        String config = configOf(one);
        assertThatThrownBy(() ->
                        BackupTool.write(
                                new DataLocation(one, null),
                                OutputStream.nullOutputStream(),
                                _ -> {}))
                .hasMessageContaining("zabra rescue");
        assertThat(restore(one, "--plan", "--at", "0x100000003").err())
                .contains("log is damaged after 0x100000003");
        assertThat(restore(two, "--plan", "--at", "0x100000003").err()).doesNotContain("damaged");

        Run unasked = Run.of("rescue", config, "--yes");

        assertThat(unasked.out())
                .contains("The server's log is damaged", "at least 1, up to 0x100000005");
        assertThat(refused(unasked)).contains("add --at 0x100000003");
        assertThat(succeeded(Run.of("rescue", config, "--yes", "--at", "0x100000003")))
                .contains("zabra server " + config);
        assertThat(znodes(one)).isEqualTo(7);
    }

    @Test
    void aMissingLogStopsRescueAndTheChecksAndIsNamedByAnExport() throws IOException {
        FileSystemDisk disk = new FileSystemDisk(one.resolve("version-2"), false);
        NewestLog.recordFound(disk, disk);
        disk.delete("log.100000001");
        String config = configOf(one);
        String loss = "The transaction log is missing";

        assertThat(refused(Run.of("rescue", config, "--dry-run"))).contains(loss, "newestLog");
        Run checked = Run.of("server", "--check", config);
        assertThat(checked.code()).isEqualTo(ExitCode.INVALID);
        assertThat(checked.err()).contains(loss);
        assertThat(Run.of("check", config).out()).contains("BLOCKING  " + loss);
        assertThat(Run.of("export", "/", "--from", config).err()).contains(loss);
    }

    private String configOf(Path data) throws IOException {
        Files.writeString(data.resolve("myid"), "1");
        String lines =
                "initLimit=5\nsyncLimit=5\nstandaloneEnabled=false\nserver.1=127.0.0.1:1:2;3";
        return Files.writeString(home.resolve("zoo.cfg"), lines + "\ndataDir=" + data).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "empty/version-2"})
    void aServerWithAnEmptyDiskIsCalledThat(String directory) throws IOException {
        Files.createDirectories(home.resolve(directory));
        String config = configOf(home.resolve("empty"));

        for (Run run :
                List.of(
                        Run.of("rescue", config, "--dry-run"),
                        Run.of("restore", config, "--plan", "--at", "10m"),
                        Run.of("export", "/", "--from", config))) {
            assertThat(refused(run))
                    .contains(
                            "empty/version-2", "this server has no data", "a server that has data")
                    .doesNotContain("moment", "'end'");
        }
    }

    @Test
    void aServerThatHasStartedEmptyIsNoSurvivor() throws IOException {
        String config = configOf(member("new", "/a", 0));

        assertThat(refused(Run.of("rescue", config, "--dry-run")))
                .contains("holds an empty database", "a server that has data");
    }

    @Test
    void aLogWithoutASnapshotIsCalledThat() throws IOException {
        Files.delete(one.resolve("version-2/snapshot.0"));

        assertThat(refused(restore(one, "--plan", "--at", "10m")))
                .contains("has no snapshot, and the log alone gives no tree")
                .doesNotContain("'end'");
    }

    @ParameterizedTest
    @CsvSource({
        "0x100000003, Using the tree after transaction 0x100000003 (",
        "before:0x100000003, Using the data from before 0x100000003: the tree after transaction"
                + " 0x100000002 (",
        "6h30m, Using the data as of 2",
        "end, Using the newest data: the tree after transaction 0x100000005 ("
    })
    void aCommandSaysWhichTreeItUses(String moment, String note) {
        String file = home.resolve("export").toString();

        assertThat(
                        Run.of(
                                        "export",
                                        "/a1",
                                        "--from",
                                        one.toString(),
                                        "--at",
                                        moment,
                                        "-o",
                                        file)
                                .err())
                .contains(note);
    }

    private Path archiveOf(Path data) throws IOException {
        Path archive = home.resolve(data.getFileName() + ".zip");
        try (OutputStream out = Files.newOutputStream(archive)) {
            BackupTool.write(new DataLocation(data, null), out, _ -> {});
        }
        return archive;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--plan",
                "--replace --yes",
                "--replace --mode exact --yes",
                "--replace --mode exact --dry-run"
            })
    void anotherClusterIsTheFirstAndTheLastWarning(String options) throws IOException {
        Path staging = member("staging", "/s", 3);
        Files.writeString(staging.resolve("cluster"), "staging\n");
        Files.writeString(one.resolve("cluster"), "prod\n");

        Run run = restore(one, (options + " --json --from " + archiveOf(staging)).split(" ", -1));

        assertThat(succeeded(run))
                .contains("\"sourceCluster\":\"staging\"", "\"serverCluster\":\"prod\"");
        List<String> lines = run.err().lines().toList();
        assertThat(List.of(lines.getFirst(), lines.getLast()))
                .allMatch(line -> line.matches("warning: .*ANOTHER CLUSTER.* staging,.* prod"));
        assertThat(lines.get(1)).startsWith("This discards all data of this server");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--replace", "--replace --mode exact"})
    void aScriptNeedsAYesForAnotherCluster(String options) throws IOException {
        Path staging = member("staging", "/s", 3);
        Files.writeString(staging.resolve("cluster"), "staging\n");
        Files.writeString(one.resolve("cluster"), "prod\n");

        Run run = restore(one, (options + " --from " + archiveOf(staging)).split(" ", -1));

        assertThat(refused(run)).contains("Nothing was changed", "--yes");
    }

    /** A member whose tree has this committed id. */
    private Path memberWithId(String name, long id) throws IOException {
        Path data = member(name, "/a", 5);
        DataTree tree = treeOf(data);
        EnsembleId.replace(tree, id);
        FileSystemDisk disk = new FileSystemDisk(data.resolve("version-2"), false);
        new Snapshots(disk, disk, Snapshots.Compression.GZ).write(tree.image());
        return data;
    }

    private static DataTree treeOf(Path data) throws IOException {
        try (Source source = Source.open(data.toString(), data, null)) {
            return source.treeAt(Moment.END, new Replay(false, _ -> {}, _ -> {})).tree();
        }
    }

    private Path empty(String name) throws IOException {
        return Files.createDirectory(home.resolve(name));
    }

    @Test
    void aPlanForOtherServersGivesThemAllOneNewId() throws IOException {
        Path production = memberWithId("production", 7);
        Path staging = empty("staging");
        String plan = succeeded(restore(staging, "--plan", "--from", archiveOf(production) + ""));
        assertThat(plan).contains("The servers become a new ensemble");
        long id = Long.parseUnsignedLong(find("--ensemble (\\w+)", plan), 16);

        // The last runs show a repeated command, and a server that still has the old id.
        for (Path server : List.of(staging, staging, memberWithId("left-out", 7))) {
            assertThat(type(server, plan).err()).doesNotContain("ANOTHER CLUSTER");
            assertThat(EnsembleId.of(treeOf(server))).isEqualTo(id).isNotEqualTo(7);
        }
        assertThat(refused(type(empty("other"), plan.replaceAll(" --ensemble \\w+", ""))))
                .contains("has another tree");
        String snapshot = "version-2/snapshot." + find("New zxid: 0x(\\w+)", plan);
        assertThat(restore(production, "--plan", "--from", staging.resolve(snapshot) + "").err())
                .contains("ANOTHER CLUSTER");
    }

    @Test
    void aPlanInPlaceKeepsTheIdAlsoOnAnEmptyServer() throws IOException {
        Path archive = archiveOf(memberWithId("backed-up", 7));
        Path survivor = memberWithId("survivor", 7);
        String plan = succeeded(restore(survivor, "--plan", "--from", archive.toString()));
        assertThat(plan).doesNotContain("ensemble");

        for (Path server : List.of(survivor, empty("new"))) {
            succeeded(type(server, plan));
            assertThat(EnsembleId.of(treeOf(server))).isEqualTo(7);
        }
    }

    @Test
    void aDamagedLogDoesNotHideTheIdOfItsServer() throws IOException {
        Path archive = archiveOf(memberWithId("intact", 7));
        Path damaged = memberWithId("damaged", 7);
        Path log = damaged.resolve("version-2/log.100000001");
        Files.writeString(log, Files.readString(log, ISO_8859_1).replace("/a4", "/x4"), ISO_8859_1);

        Run plan = restore(damaged, "--plan", "--from", archive.toString());

        assertThat(plan.err()).contains("log is damaged");
        assertThat(succeeded(plan)).doesNotContain("--ensemble");
    }

    @ParameterizedTest
    @ValueSource(strings = {"exact", "new-epoch"})
    void withoutAPlanOnlyAServerWithTheIdProposesIt(String mode) throws IOException {
        Path original = memberWithId("original", 7);
        Path copy = empty("copy");
        String[] options = {"--replace", "--mode", mode, "--from", archiveOf(original) + ""};
        for (Path server : List.of(original, original, copy, copy)) {
            succeeded(restore(server, options));
            assertThat(EnsembleId.of(treeOf(server))).isEqualTo(EnsembleId.NONE);
        }

        assertThat(treeOf(copy).lastZxid()).isEqualTo(treeOf(original).lastZxid());
        assertThat(EnsembleId.nextWrite(treeOf(original), () -> 9))
                .hasValue(new EnsembleId.Write("ensemble 0000000000000007", 0));
        assertThat(EnsembleId.nextWrite(treeOf(copy), () -> 9))
                .hasValue(new EnsembleId.Write("ensemble 0000000000000009", 0));
    }

    @Test
    void theCommandAfterARestoreWithoutAPlanAlsoLetsTheLeaderDecide() throws IOException {
        Path archive = archiveOf(memberWithId("original", 7));
        String printed = succeeded(restore(empty("first"), "--from", archive.toString()));
        Path second = empty("second");

        succeeded(type(second, printed));

        assertThat(EnsembleId.isProposed(treeOf(second))).isTrue();
    }

    @Test
    void aCopyOnASingleServerGetsAnIdOfItsOwn() throws Exception {
        Path trial = empty("trial");
        Path archive = archiveOf(memberWithId("original", 7));
        succeeded(restore(trial, "--mode", "exact", "--from", archive.toString()));
        try (ZabraServer server = TestServer.start(trial, "preAllocSize=64")) {
            for (String path : List.of("/b", "/c")) {
                succeeded(Run.of("create", path, "1", "-s", "127.0.0.1:" + server.clientPort()));
            }
        }

        assertThat(EnsembleId.of(treeOf(trial))).isNotIn(EnsembleId.NONE, 7L);
    }

    @Test
    void aPlanNamesItsOwnClusterAndWarnsOfAForeignTreeWithoutAName() throws IOException {
        Files.writeString(one.resolve("cluster"), "prod\n");
        Run own = restore(one, "--plan", "--from", archiveOf(one).toString());
        assertThat(succeeded(own))
                .startsWith("The backup and this server belong to the cluster prod.");
        assertThat(own.err()).isEmpty();

        now += 1;
        Run foreign =
                restore(one, "--plan", "--from", archiveOf(member("other", "/b", 2)).toString());
        assertThat(foreign.err()).contains("shares no znode with this server");
        assertThat(succeeded(foreign)).contains("discards all data of this server, with 5 znodes");
    }

    @Test
    void aServerThatHasCopiedTheRestoredTreeGivesItUpOnlyOnRequest() throws IOException {
        String plan = plan(one);
        String restored = succeeded(type(one, plan));
        setEpochs(two, epochOf(plan) + 1, epochOf(plan) + 1);

        String refusal = refused(goBack(two, restored));
        assertThat(refusal).contains("was left out");
        assertThat(succeeded(type(two, refusal))).contains("then has no data");

        assertThat(DataLocation.holds(two.resolve("version-2"), "snapshot.")).isFalse();
        assertThat(epochs(two)).containsExactly(epochOf(plan) + 1, 0L);
        assertThat(znodes(two.resolve("saved-1"))).isEqualTo(8);
        assertThat(succeeded(goBack(two, restored))).contains("has already gone back");

        // It was started early, and has joined the restored servers again.
        setEpochs(two, epochOf(plan) + 2, epochOf(plan) + 2);
        assertThat(refused(goBack(two, restored))).contains("--replace");
    }

    /** Scripts of the releases read these fields. */
    @Test
    void theJsonHasTheReleasedFields() throws IOException {
        String tree =
                "moment source verified lastZxid epoch tree znodes sessions ephemerals applied"
                        + " command replaced";
        assertFields(restore(one, "--plan", "--at", "0x100000003", "--json"), tree);
        Run applied = restore(one, "--replace", "--from", two.toString(), "--json");
        assertFields(applied, tree + " saved backCommand");
        assertFields(
                restore(one, "--json", "--back", find("--back (\\w+)", applied.out())),
                "command applied source end replaced saved");
        assertFields(
                restore(
                        one,
                        "--json",
                        "--replace",
                        "--mode",
                        "exact",
                        "--from",
                        archiveOf(two).toString()),
                "snapshotZxid lastZxid transactions end saved replaced backCommand");
    }

    private static void assertFields(Run run, String names) {
        assertThat(succeeded(run)).hasLineCount(1);
        for (String name : names.split(" ", -1)) {
            assertThat(run.out()).containsPattern("\"" + name + "\":(?!null)");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"exact", "new-epoch"})
    void aLongerBackupDiscardsNothingOnlyIfItContinuesTheServer(String mode) throws IOException {
        String[] options = {
            "--replace", "--dry-run", "--mode", mode, "--from", archiveOf(one).toString()
        };
        assertThat(succeeded(restore(two, options))).contains("This discards 0 transactions");

        now += 1;
        assertThat(succeeded(restore(member("other", "/a", 4), options)))
                .containsPattern("none, some or all of the server's writes|This discards all data");
    }

    private static final String HASH = "w4PIv8/Wzcq4qj4/MfEQ8pvUSS4=";
    private static final StoredAccess ON_TRIAL =
            StoredAccess.NONE.trying("[a]\nclient digest:a:" + HASH + "\nsubtree /a1 all", 600_000);

    /** Transaction 6 and the following ones write the rules of the first member, in 1970. */
    private void storeRules(StoredAccess... versions) throws IOException {
        try (TxnLog log =
                new TxnLog(
                        new FileSystemDisk(one.resolve("version-2"), true),
                        new TxnLogOptions(0, 0, false))) {
            for (int i = 0; i < versions.length; i++) {
                Slice data = Slice.of(versions[i].text().getBytes(StandardCharsets.UTF_8));
                Txn txn =
                        i == 0
                                ? new Txn.Create(
                                        OpCode.CREATE,
                                        StoredAccess.PATH,
                                        data,
                                        StoredAccess.ACL,
                                        false,
                                        -1)
                                : new Txn.SetData(OpCode.SET_DATA, StoredAccess.PATH, data, i);
                JuteWriter out = new JuteWriter();
                new LoggedTxn(1, 0, Zxid.of(1, 6 + i), 1_000, txn).write(out);
                log.append(Zxid.of(1, 6 + i), Slice.of(out.toByteArray()));
            }
            log.sync();
        }
    }

    @Test
    void aRestoreAndTheWayBackSayWhichRulesWillBeInForce() throws IOException {
        storeRules(ON_TRIAL.confirming());
        Run plan = restore(one, "--plan", "--at", "0x100000003");
        assertThat(plan.out()).contains("Access rules afterwards: none.");
        assertThat(plan.err())
                .contains("removes the present access rules (1 block for /)", "--keep-rules");
        Run back = goBack(one, succeeded(type(one, plan.out())));
        assertThat(back.out()).contains("Access rules afterwards: 1 block for /.");
        assertThat(back.err()).contains("brings back access rules");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0x100000003", "0x100000006"})
    void keptRulesReplaceThoseOfTheSourceAndTheirTrialEndsOnTime(String moment) throws IOException {
        storeRules(StoredAccess.NONE.trying("protect /old", 1).confirming(), ON_TRIAL);
        String plan = succeeded(restore(one, "--plan", "--at", moment, "--keep-rules"));
        succeeded(type(one, plan));
        succeeded(type(one, plan));
        assertThat(state(one))
                .contains("1 block for /, on trial until 1970-01-01T00:10:01Z, and then none");
    }

    @Test
    void aServerWithOtherRulesOrWithoutDataCannotKeepThoseOfThePlan() throws IOException {
        storeRules(ON_TRIAL.confirming());
        String plan = succeeded(restore(one, "--plan", "--at", "0x100000003", "--keep-rules"));
        assertThat(refused(type(two, plan))).contains("other access rules than the plan");
        assertThat(
                        refused(
                                restore(
                                        home.resolve("new"),
                                        "--create",
                                        "--from",
                                        one.toString(),
                                        "--keep-rules")))
                .contains("no access rules to keep");
    }

    @Test
    void commandsThatReadTheFilesNameTheRulesButNoHash() throws IOException {
        storeRules(ON_TRIAL.confirming());
        assertThat(Run.of("check", one.toString()).out())
                .contains("Zabra will enforce", "1 block for /");
        assertThat(Run.of("verify", one.toString()).out()).contains("Access rules: 1 block for /.");
        String log = one.resolve("version-2/log.100000006").toString();
        for (Run dump : List.of(Run.of("log", log), Run.of("log", log, "--json"))) {
            assertThat(dump.out()).contains("digest:a:x").doesNotContain(HASH);
        }
    }
}
