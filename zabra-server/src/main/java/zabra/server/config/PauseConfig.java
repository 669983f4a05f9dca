package zabra.server.config;

/**
 * The settings of the JVM pause monitor ({@code jvm.pause.…}).
 *
 * @param watched whether it runs
 * @param sleepMillis between two checks
 * @param infoMillis a longer pause is logged
 * @param warnMillis a longer pause is a warning
 */
public record PauseConfig(boolean watched, int sleepMillis, int infoMillis, int warnMillis) {
    public static final PauseConfig OFF = MonitorKeys.pauses(new Settings());
}
