package zabra.cli.history;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import zabra.protocol.Paths;

/** Reads the path of a znode. It may end with a slash, like that of a directory. */
public final class PathConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
        // "//" stays invalid: it is what "/$EMPTY/" becomes in a script.
        String path = text.replaceFirst("(?<=[^/])/\\z", "");
        if (!Paths.isValid(path)) {
            throw new TypeConversionException(
                    "'" + text + "' is not the path of a znode, such as /app");
        }
        return path;
    }
}
