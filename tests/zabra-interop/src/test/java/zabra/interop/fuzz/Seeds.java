package zabra.interop.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes the seeds of a target into a directory. It runs in a JVM that has the target's classes.
 */
public final class Seeds {
    private Seeds() {}

    /** The arguments are the class of the target and the directory. */
    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        List<?> seeds = (List<?>) Class.forName(args[0]).getMethod("seeds").invoke(null);
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(Path.of(args[1], "seed-" + i), (byte[]) seeds.get(i));
        }
    }
}
