package zabra.server.config;

import java.util.List;
import zabra.protocol.Id;

/**
 * The settings of the audit log, the pause monitor and the administrators.
 *
 * @param audits whether there is an audit log ({@code audit.enable})
 * @param pauses whether and how pauses of the JVM are watched
 * @param administrators who may see the load and set limits ({@code load.administrators})
 * @param localAccess whether the server's system user may act as the super user ({@code
 *     local.access})
 * @param accepted ids of findings that the status does not count ({@code status.accept})
 */
public record MonitorConfig(
        boolean audits,
        PauseConfig pauses,
        List<Id> administrators,
        boolean localAccess,
        List<String> accepted) {
    public static final MonitorConfig DEFAULT =
            new MonitorConfig(false, PauseConfig.OFF, List.of(), true, List.of());
}
