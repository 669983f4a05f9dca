package zabra.cli.history;

import picocli.CommandLine.Parameters;

/** The argument that names a subtree. */
final class SubtreeArgument {
    @Parameters(
            paramLabel = "PATH",
            converter = SubtreeConverter.class,
            description = "The root of the subtree.")
    private String path;

    String path() {
        return path;
    }
}
