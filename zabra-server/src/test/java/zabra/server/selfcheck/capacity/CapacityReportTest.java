package zabra.server.selfcheck.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.config.DataDirs;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;
import zabra.tree.prepare.PrepareOptions;

final class CapacityReportTest {
    private final DataTree tree = new DataTree(new TreeOptions(true, false, true));

    @ParameterizedTest
    @EnumSource
    void onlyTheAdministratorsReportNamesTheSubject(CapacityKind kind) {
        Usage fullest = new Usage(kind, "/secret%s\n", 90, 100);
        CapacityReport report =
                new CapacityReport(List.of(new Usage(kind, "/secret", 85, 100), fullest));

        String amount =
                switch (kind) {
                    case CERTIFICATE, CLIENT_CERTIFICATE -> "ends in 10 s";
                    case CLIENT_REFUSED -> "unable to connect";
                    default -> "90 %";
                };
        assertThat(fullest.message()).contains("/secret%s", amount).doesNotContain("\n");
        assertThat(report.table().toString()).contains("/secret");
        assertThat(report.warnings())
                .singleElement()
                .asString()
                .contains(amount)
                .doesNotContain("secret");
        assertThat(report.shares().toString()).contains("0.9").doesNotContain("secret");
    }

    @Test
    void aCounterWarnsUntilItsParentIsDeleted() {
        assertThat(warningsAfter(create("/queue", 1))).isEmpty();
        assertThat(warningsAfter(create("/queue/a", 1_717_986_917))).isEmpty();
        assertThat(warningsAfter(create("/queue/b", 1_717_986_918)))
                .containsExactly("The parent /queue has used 80 % of its sequence numbers.");
        assertThat(warningsAfter(new Txn.Delete(OpCode.DELETE, "/queue/a"))).hasSize(1);
        assertThat(warningsAfter(new Txn.Delete(OpCode.DELETE, "/queue/b"))).hasSize(1);
        assertThat(warningsAfter(new Txn.Delete(OpCode.DELETE, "/queue"))).isEmpty();
    }

    private static Txn create(String path, int parentCounter) {
        return new Txn.Create(OpCode.CREATE, path, null, Acl.OPEN, false, parentCounter);
    }

    private List<String> warningsAfter(Txn txn) {
        tree.apply(new LoggedTxn(7, 0, tree.lastZxid() + 1, 0, txn), TreeListener.NONE);
        return TreeCapacity.measure(tree, 0xfffff, PrepareOptions.DEFAULT).stream()
                .filter(Usage::isWarning)
                .map(Usage::message)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"3650, 22, false", "3650, 21, true", "10, 3, false", "10, 2, true", "10, -1, true"})
    void aCertificateWarnsInItsLastFifthAndAtMostThreeWeeksAhead(
            int lifeDays, int daysLeft, boolean warns) {
        Instant end = Instant.EPOCH.plus(Duration.ofDays(lifeDays));
        Instant now = end.minus(Duration.ofDays(daysLeft));

        Usage usage =
                CertificateCapacity.measure(
                        CapacityKind.CERTIFICATE, "CN=a", Instant.EPOCH, end, now);
        assertThat(usage.isWarning()).isEqualTo(warns);
        assertThat(usage.forAll().message())
                .isEqualTo(
                        "A certificate "
                                + (daysLeft < 0
                                        ? "has expired."
                                        : "ends in " + daysLeft + " days."));
    }

    @Test
    void aDiskThatCannotBeMeasuredWarns(@TempDir Path empty) {
        Usage usage =
                DiskCapacity.measure(new DataDirs(empty, empty, false), Optional.empty(), 0)
                        .getFirst();

        assertThat(usage.isWarning()).isTrue();
        assertThat(usage.message()).endsWith("version-2 cannot be measured.");
    }
}
