package zabra.server.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of reading the configuration.
 *
 * @param config the server's settings
 * @param warnings what an operator should know, one line each, in the order it was given
 * @param settings every key that was given and applied: name, value and where it was given; secrets
 *     are left out
 * @param file the file's text without secrets; empty if there was none
 * @param risks by the text of their warnings
 * @param applied the same as {@code settings}, for programs
 * @param source empty if no {@link ConfigReader} has made this record
 */
public record LoadedConfig(
        ServerConfig config,
        List<String> warnings,
        List<String> settings,
        String file,
        Map<String, ConfigRisk> risks,
        List<AppliedSetting> applied,
        Optional<ConfigSource> source) {
    public LoadedConfig {
        warnings = List.copyOf(warnings);
        settings = List.copyOf(settings);
        risks = Map.copyOf(risks);
        applied = List.copyOf(applied);
    }

    public LoadedConfig(
            ServerConfig config, List<String> warnings, List<String> settings, String file) {
        this(config, warnings, settings, file, Map.of(), List.of());
    }

    public LoadedConfig(
            ServerConfig config,
            List<String> warnings,
            List<String> settings,
            String file,
            Map<String, ConfigRisk> risks,
            List<AppliedSetting> applied) {
        this(config, warnings, settings, file, risks, applied, Optional.empty());
    }

    /** The config of a server that can show operators its file and its settings. */
    public ServerConfig withFile() {
        return config.withFile(file).withMonitor(config.monitor().withSource(source));
    }

    /**
     * Always false, because a server checks names unless a key switches that off. The method stays
     * because it is released API.
     */
    public boolean skipsHostNamesByDefault() {
        return false;
    }
}
