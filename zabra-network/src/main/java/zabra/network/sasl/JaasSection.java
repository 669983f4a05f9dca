package zabra.network.sasl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import zabra.json.EditedLines;

/**
 * One section of a JAAS file. The login modules of ZooKeeper and Kafka need not be there: their
 * options alone count.
 *
 * @param file the whole file, as the JDK's Kerberos module wants it
 */
record JaasSection(String name, Configuration file, List<AppConfigurationEntry> entries) {
    private static final String USER = "user_";
    private static final String OLD_PASSWORD = "old_password_";
    private static final String KERBEROS = "Krb5LoginModule";
    private static final Pattern SAFE_TO_SHOW =
            Pattern.compile(
                    "(Line \\d+: )?expected \\[[^\\]]*]|Line \\d+|Invalid control flag|multiple"
                            + " entries for \\w+");

    /**
     * @return null where the file has no such section
     * @throws IOException where it cannot be read, or is no JAAS file
     */
    static JaasSection read(Path path, String name) throws IOException {
        if (!Files.isReadable(path) || Files.isDirectory(path)) {
            throw new IOException("the JAAS file " + path + " cannot be read");
        }
        try {
            Configuration file =
                    Configuration.getInstance("JavaLoginConfig", new URIParameter(path.toUri()));
            AppConfigurationEntry[] entries = file.getAppConfigurationEntry(name);
            return entries == null ? null : new JaasSection(name, file, Arrays.asList(entries));
        } catch (NoSuchAlgorithmException | RuntimeException e) {
            refuseWide(path);
            throw invalid(path, e.getCause() == null ? e : e.getCause());
        }
    }

    private static void refuseWide(Path path) throws IOException {
        try {
            if (Files.isRegularFile(path)) {
                EditedLines.refuseWide(Files.readAllBytes(path));
            }
        } catch (IOException e) {
            throw new IOException("the JAAS file " + path + " is invalid: " + e.getMessage(), e);
        }
    }

    /** Has no cause, because the JDK's message quotes the file, which has passwords. */
    private static IOException invalid(Path path, Throwable error) {
        Matcher safe = SAFE_TO_SHOW.matcher(String.valueOf(error.getMessage()));
        return new IOException(
                "the JAAS file "
                        + path
                        + " is invalid: "
                        + (safe.find() ? safe.group() : "check its syntax and its ${properties}")
                        + JaasTypos.asCause(path));
    }

    boolean isKerberos() {
        return entries.stream().anyMatch(each -> each.getLoginModuleName().endsWith(KERBEROS));
    }

    /** The options of the first login module. */
    Map<String, ?> options() {
        return entries.getFirst().getOptions();
    }

    /** The first login module's; empty where it has none. */
    String option(String key) {
        Object value = options().get(key);
        return value == null ? "" : value.toString();
    }

    /** The same section with one more option for each login module. */
    JaasSection with(String key, String value) {
        List<AppConfigurationEntry> changed = new ArrayList<>();
        for (AppConfigurationEntry entry : entries) {
            Map<String, Object> options = new HashMap<>(entry.getOptions());
            options.put(key, value);
            changed.add(
                    new AppConfigurationEntry(
                            entry.getLoginModuleName(), entry.getControlFlag(), options));
        }
        return new JaasSection(name, new OneSection(changed), changed);
    }

    private static final class OneSection extends Configuration {
        private final List<AppConfigurationEntry> entries;

        OneSection(List<AppConfigurationEntry> entries) {
            this.entries = entries;
        }

        @Override
        public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
            return entries.toArray(AppConfigurationEntry[]::new);
        }
    }

    /** The present password of each user. */
    Map<String, String> users(Consumer<String> warnings) throws IOException {
        return passwords(warnings).present();
    }

    /** From the options {@code usersDirectory}, {@code user_NAME} and {@code old_password_NAME}. */
    Passwords passwords(Consumer<String> warnings) throws IOException {
        Map<String, String> present = new HashMap<>();
        Map<String, String> old = new TreeMap<>();
        for (AppConfigurationEntry entry : entries) {
            if (entry.getOptions().get("usersDirectory") instanceof String directory) {
                Map<String, String> files = UsersDirectory.read(Path.of(directory), warnings);
                old.putAll(withPrefix(OLD_PASSWORD, files));
                files.keySet().removeIf(file -> file.startsWith(OLD_PASSWORD));
                present.putAll(files);
            }
            present.putAll(withPrefix(USER, entry.getOptions()));
            old.putAll(withPrefix(OLD_PASSWORD, entry.getOptions()));
        }
        old.keySet().stream()
                .filter(user -> !present.containsKey(user))
                .forEach(user ->
                        warnings.accept(
                                OLD_PASSWORD
                                        + user
                                        + " has no effect, because there is no user "
                                        + user
                                        + ". Correct the name, or delete the old password."));
        old.keySet().retainAll(present.keySet());
        // A template leaves an empty or equal value while no password changes.
        old.entrySet()
                .removeIf(each ->
                        each.getValue().isEmpty()
                                || each.getValue().equals(present.get(each.getKey())));
        return new Passwords(present, old);
    }

    /** The values whose keys have the prefix, by the rest of each key. */
    private static Map<String, String> withPrefix(String prefix, Map<String, ?> values) {
        Map<String, String> found = new HashMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), String.valueOf(value));
            }
        });
        return found;
    }

    /** The message for a section without {@link #users}. */
    String namesNoUser(Path file) {
        return "the JAAS file "
                + file
                + ": section "
                + name
                + " names no user, so nobody can log in; expected options such as"
                + " user_bob=\"PASSWORD\""
                + JaasTypos.asCause(file);
    }

    /** Without passwords. */
    @Override
    public String toString() {
        return "JaasSection[" + name + "]";
    }
}
