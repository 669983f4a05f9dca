package zabra.cli.history;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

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
        return text;
    }
}
