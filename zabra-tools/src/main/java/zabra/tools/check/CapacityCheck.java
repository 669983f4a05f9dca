package zabra.tools.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import zabra.admin.findings.FindingKind;
import zabra.server.config.DataDirs;
import zabra.server.config.RequestConfig;
import zabra.server.config.ServerConfig;
import zabra.server.selfcheck.capacity.CapacityKind;
import zabra.server.selfcheck.capacity.DiskCapacity;
import zabra.server.selfcheck.capacity.TreeCapacity;
import zabra.server.selfcheck.capacity.Usage;
import zabra.tree.DataTree;
import zabra.tree.prepare.PrepareOptions;

/** Reports the capacity warnings that a server with this data would give. None of them blocks. */
final class CapacityCheck {
    private CapacityCheck() {}

    /**
     * @param config empty for the default limits
     */
    static void check(
            DataTree tree, DataDirs dirs, Optional<ServerConfig> config, CheckReport report) {
        RequestConfig requests = config.map(ServerConfig::requests).orElse(RequestConfig.DEFAULT);
        PrepareOptions options =
                config.map(known -> known.tree().prepare()).orElse(PrepareOptions.DEFAULT);
        List<Usage> all =
                new ArrayList<>(TreeCapacity.measure(tree, requests.frameBytesMax(), options));
        all.addAll(DiskCapacity.measure(dirs, config, tree.snapshotBytes()));
        all.sort(Comparator.comparing(Usage::kind).thenComparingDouble(usage -> -usage.share()));
        Set<CapacityKind> seen = EnumSet.noneOf(CapacityKind.class);
        for (Usage usage : all) {
            FindingKind kind = usage.kind().finding();
            boolean first = seen.add(usage.kind());
            if (usage.isWarning()) {
                report.add(kind.found(usage.message()));
            } else if (first) {
                report.add(kind.fine(usage.message()));
            }
        }
    }
}
