package zabra.cli.history;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import zabra.admin.export.Node;

/** Checks the path of a subtree. */
final class SubtreeConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
        String path = new PathConverter().convert(text);
        if (Node.isSystem(path)) {
            throw new TypeConversionException("/zookeeper belongs to the servers");
        }
        return path;
    }
}
