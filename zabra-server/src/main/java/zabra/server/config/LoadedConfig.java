package zabra.server.config;

import java.util.List;
import java.util.Map;

/**
 * The result of reading the configuration.
 *
 * @param config the server's settings
 * @param risks by the text of their warnings
 */
public record LoadedConfig(ServerConfig config, Map<String, ConfigRisk> risks) {
    public LoadedConfig {
        risks = Map.copyOf(risks);
    }

    /** See {@link ConfigOrigin#warnings}. */
    public List<String> warnings() {
        return config.origin().warnings();
    }

    /** See {@link ConfigOrigin#applied}. */
    public List<AppliedSetting> applied() {
        return config.origin().applied();
    }

    /** A line for each applied key: its name, value and place. */
    public List<String> settings() {
        return applied().stream().map(AppliedSetting::line).toList();
    }
}
