package zabra.server.administration.diagnostics;

import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.admin.reports.Diagnostics;
import zabra.server.config.Secrets;
import zabra.server.config.ServerConfig;
import zabra.server.telemetry.status.ServerVersion;

/**
 * The keys and JVM flags with which the server runs. Nobody knows which flags of other programs are
 * secret, so a flag keeps its value only if that value cannot be a secret.
 */
public final class StartSettings {

    private static final Pattern HARMLESS_FLAG =
            Pattern.compile("-XX:[+-]\\w+|(-XX:\\w+=|-Xm[nsx]|-Xss)[\\d.]+[kKmMgG]?");

    private static final Pattern FLAG_NAME =
            Pattern.compile("-D[\\w.-]+=|-XX:\\w+=|--[a-z-]+=|-[A-Za-z]+:");

    private static final List<String> PROPERTIES =
            List.of("java.vendor", "java.runtime.version", "os.name", "os.version", "os.arch");

    private StartSettings() {}

    public static Diagnostics.Settings of(ServerConfig config) {
        Map<String, String> runtime = new LinkedHashMap<>();
        runtime.put("zabra.version", ServerVersion.CURRENT.version());
        PROPERTIES.forEach(name -> runtime.put(name, System.getProperty(name, "")));
        runtime.put("processors", Integer.toString(Runtime.getRuntime().availableProcessors()));
        runtime.put("heapBytesMax", Long.toString(Runtime.getRuntime().maxMemory()));
        return new Diagnostics.Settings(
                config.origin().applied().stream()
                        .map(each ->
                                new Diagnostics.Setting(
                                        each.key(),
                                        Secrets.withoutFreeText(each.value()),
                                        each.origin()))
                        .toList(),
                ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                        .map(StartSettings::flag)
                        .toList(),
                runtime);
    }

    static String flag(String flag) {
        if (HARMLESS_FLAG.matcher(flag).matches()) {
            return flag;
        }
        Matcher name = FLAG_NAME.matcher(flag);
        return (name.lookingAt() ? name.group() : "") + Secrets.MASK;
    }
}
