package zabra.server.administration.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.admin.reports.AccessReports.Gap;
import zabra.peer.access.AccessControl;
import zabra.peer.access.Need;
import zabra.peer.access.StoredAccess;
import zabra.peer.access.UseRecord;
import zabra.peer.port.Clock;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;
import zabra.tree.acl.Acls;

class RecordKeeperTest implements Clock {
    private static final List<Id> CLIENT = List.of(new Id("ip", "10.0.0.1"));

    @TempDir Path directory;
    private long now = 100;
    private AccessControl access;

    @Override
    public long wallMillis() {
        return now;
    }

    @Override
    public long monotonicMillis() {
        return now;
    }

    private RecordKeeper start(long millis, long watchedSince) {
        now = millis;
        String text =
                StoredAccess.NONE
                        .watching(watchedSince)
                        .rehearsing(Optional.of("protect /"))
                        .text();
        Slice data = Slice.of(text.getBytes(StandardCharsets.UTF_8));
        DataTree tree = new DataTree(new TreeOptions(false, false, true), 1);
        Txn create = new Txn.Create(OpCode.CREATE, StoredAccess.PATH, data, Acl.OPEN, false, -1);
        tree.apply(new LoggedTxn(1, 0, 1, 0, create, false, 0), TreeListener.NONE);
        access = new AccessControl(new Acls(List.of(), false), 0);
        access.update(tree, now, now);
        return new RecordKeeper(access, this, directory, () -> {});
    }

    private static List<String> paths(RecordKeeper keeper) {
        return keeper.clients().stream()
                .flatMap(client -> client.uses().stream())
                .map(UseRecord.Use::path)
                .toList();
    }

    @Test
    void theRecordAndTheRehearsalSurviveRestartsWhichAreGaps() {
        RecordKeeper first = start(100, 100);
        access.of(CLIENT).holds("/a", Need.READ, access.newRecord());
        access.of(CLIENT).admitsEvent("/a");
        first.stop();
        RecordKeeper second = start(200, 100);
        access.of(CLIENT).holds("/b", Need.READ, access.newRecord());
        second.saveIfDue();
        RecordKeeper third = start(300, 100);
        assertThat(paths(third)).containsExactly("/a", "/b");
        assertThat(third.state().wouldRefuse().report().rows()).hasSize(1);
        assertThat(third.gaps())
                .containsExactly(new Gap(100, 200, Gap.STOPPED), new Gap(200, 300, Gap.CRASHED));
    }

    @Test
    void aFileOfAnotherWatchOrADamagedOneCountsAsNoRecord() throws IOException {
        RecordKeeper first = start(100, 100);
        access.of(CLIENT).holds("/a", Need.READ, access.newRecord());
        first.stop();
        RecordKeeper second = start(300, 200);
        assertThat(paths(second)).isEmpty();
        assertThat(second.gaps()).containsExactly(new Gap(200, 300, Gap.NO_RECORD));
        Files.writeString(directory.resolve("access.json"), "{\"watchedSince\":100,\"cl");
        assertThat(start(400, 100).gaps()).containsExactly(new Gap(100, 400, Gap.NO_RECORD));
    }
}
