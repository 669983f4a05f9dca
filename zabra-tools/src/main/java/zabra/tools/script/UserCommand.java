package zabra.tools.script;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A program and its arguments. It runs with the user's environment, output and terminal. */
public record UserCommand(List<String> words) {
    /**
     * bin/zabra copies each variable to a name with this prefix, before it changes some for Java.
     */
    private static final String COPY = "ZABRA_CALLER_";

    private static final Pattern SHELL_NAME = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern SYSTEM_ERROR =
            Pattern.compile("error(?:=|: )(\\d+),? \\(?([^)]*)");
    private static final int NO_SUCH_FILE = 2;

    /** The program cannot be started. */
    public static final class StartException extends IOException {
        private static final long serialVersionUID = 1;

        private final boolean isMissing;

        private StartException(String message, boolean isMissing) {
            super(message);
            this.isMissing = isMissing;
        }

        /** The code that a shell would give. */
        public int exitCode() {
            return isMissing ? 127 : 126;
        }
    }

    /** Starts the program with these further variables. */
    Process start(Map<String, String> variables, Redirect input) throws StartException {
        ProcessBuilder builder = new ProcessBuilder(words).inheritIO().redirectInput(input);
        restore(builder.environment());
        builder.environment().putAll(variables);
        try {
            return builder.start();
        } catch (IOException e) {
            Matcher error = SYSTEM_ERROR.matcher(String.valueOf(e.getCause()));
            throw error.find()
                    ? failure(Integer.parseInt(error.group(1)), error.group(2))
                    : failure(0, String.valueOf(e.getMessage()));
        }
    }

    /** The exception for the number and the text of a system's error. */
    StartException failure(int error, String reason) {
        return new StartException(
                "cannot run " + words.getFirst() + ": " + reason, error == NO_SUCH_FILE);
    }

    /** The user's variables and these further ones, for {@link Posix#spawn}. */
    static List<String> environment(Map<String, String> variables) {
        Map<String, String> all = new LinkedHashMap<>();
        for (String variable : Posix.environment()) {
            String[] parts = variable.split("=", 2);
            all.putIfAbsent(parts[0], parts.length == 2 ? parts[1] : "");
        }
        restore(all);
        variables.forEach((name, value) -> all.put(name, bytes(value)));
        return all.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue()).toList();
    }

    /** Encodes a text as the arguments of this process were encoded, for {@link Posix#spawn}. */
    static String bytes(String text) {
        Charset locale = Charset.forName(System.getProperty("sun.jnu.encoding"));
        return new String(text.getBytes(locale), StandardCharsets.ISO_8859_1);
    }

    /**
     * Restores the variables from their copies. It leaves an unchanged variable alone, because Java
     * would damage bytes that are not valid text.
     */
    private static void restore(Map<String, String> environment) {
        Map<String, String> given = Map.copyOf(environment);
        Set<String> names = given.keySet();
        if (names.stream().noneMatch(name -> name.startsWith(COPY))) {
            return;
        }
        given.forEach((name, value) -> {
            if (name.startsWith(COPY)) {
                String original = name.substring(COPY.length());
                environment.remove(name);
                if (!value.equals(given.get(original))) {
                    environment.put(original, value);
                }
            } else if (!names.contains(COPY + name) && SHELL_NAME.matcher(name).matches()) {
                environment.remove(name);
            }
        });
    }
}
