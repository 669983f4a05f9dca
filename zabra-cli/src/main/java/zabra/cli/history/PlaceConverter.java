package zabra.cli.history;

import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import zabra.cli.terminal.TextEncoding;
import zabra.tools.backup.ObjectStore;

/**
 * Reads the name of a store or a source. An unset variable gives an empty name, which would mean
 * the working directory.
 */
public final class PlaceConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
        if (text.isEmpty()) {
            throw new TypeConversionException(
                    "the name is empty. If you have used a variable such as $STORE, set that"
                            + " variable first");
        }
        if (!text.equals("-") && !ObjectStore.isRemote(text)) {
            requireReachable(text);
        }
        return text;
    }

    /** Reads the name of a file. */
    public static Path path(String text) {
        if (!text.equals("-")) {
            requireReachable(text);
        }
        return Path.of(text);
    }

    private static void requireReachable(String path) {
        Optional<String> problem = TextEncoding.pathProblem(path);
        if (problem.isPresent()) {
            throw new TypeConversionException(problem.get());
        }
    }
}
