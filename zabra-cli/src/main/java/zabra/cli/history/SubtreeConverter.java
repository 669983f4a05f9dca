package zabra.cli.history;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import zabra.protocol.Paths;
import zabra.tools.subtree.Node;

/** Checks the path of a subtree. */
final class SubtreeConverter implements ITypeConverter<String> {
    @Override
    public String convert(String path) {
        if (!Paths.isValid(path)) {
            throw new TypeConversionException("'" + path + "' is not the path of a znode");
        }
        if (Node.isSystem(path)) {
            throw new TypeConversionException("/zookeeper belongs to the servers");
        }
        return path;
    }
}
