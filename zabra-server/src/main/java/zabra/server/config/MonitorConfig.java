package zabra.server.config;

/**
 * The settings of the audit log and the pause monitor.
 *
 * @param audits whether there is an audit log ({@code audit.enable})
 * @param pauses whether and how pauses of the JVM are watched
 */
public record MonitorConfig(boolean audits, PauseConfig pauses) {
    public static final MonitorConfig DEFAULT = new MonitorConfig(false, PauseConfig.OFF);
}
