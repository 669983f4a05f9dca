package zabra.cli.history;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import zabra.peer.access.TypedPath;

/** Reads the path of a znode. It may end with a slash, like that of a directory. */
public final class PathConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
        try {
            return TypedPath.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
