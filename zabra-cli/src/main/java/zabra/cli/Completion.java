package zabra.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.AutoComplete;
import zabra.storage.DurableFiles;

/**
 * Writes the completion for Bash and Zsh from the commands' options. {@code bin/package} runs it.
 */
public final class Completion {
    private static final Pattern CHOICES = Pattern.compile("(?<=_args=)\\(.*\\)");

    /**
     * Zsh asks Bash, which Zabra needs anyway. Its own emulation of Bash would change the user's
     * options and aliases.
     */
    private static final String ZSH =
            """
            #compdef zabra
            local -a found
            found=(${(f)"$(command bash -p -s -- "${(@)words[1,CURRENT-1]}" "$PREFIX" 2>/dev/null <<'BASH'
            BASH_SCRIPT
            # Zsh completes the names of files itself.
            compgen() { [[ $1 == -f ]] || builtin compgen "$@"; }
            COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMP_LINE=$*
            _complete_zabra
            printf '%s\\n' "${COMPREPLY[@]}"
            BASH
            )"})
            compadd -a found || _files
            """;

    private Completion() {}

    /** The argument is the directory for {@code zabra.bash} and {@code _zabra}. */
    public static void main(String[] args) throws IOException {
        Path directory = Files.createDirectories(Path.of(args[0]));
        String bash = bash();
        write(directory.resolve("zabra.bash"), bash);
        write(directory.resolve("_zabra"), ZSH.replace("BASH_SCRIPT", bash));
    }

    private static void write(Path file, String script) throws IOException {
        DurableFiles.replace(file, out -> out.write(script.getBytes(StandardCharsets.UTF_8)));
    }

    private static String bash() {
        String script =
                AutoComplete.bash("zabra", ZabraCommand.line())
                        // Many arguments may be a file or something else, so Bash shall offer
                        // files.
                        .replace("  type compopt &>/dev/null && compopt +o default\n", "")
                        .replaceFirst("#!.*\n", "");
        // The help writes actions and other choices in lower case.
        return CHOICES.matcher(script)
                .replaceAll(
                        found -> Matcher.quoteReplacement(found.group().toLowerCase(Locale.ROOT)));
    }
}
