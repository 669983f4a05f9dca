package zabra.cli.crash;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;

/**
 * A path of the {@link SimulatedFileSystem}.
 *
 * @param syntax the same path of the real file system, only to split and join names
 */
record SimulatedPath(FileSystem system, Path syntax) implements Path {
    private Path wrap(Path path) {
        return path == null ? null : new SimulatedPath(system, path);
    }

    private static Path unwrap(Path path) {
        return ((SimulatedPath) path).syntax;
    }

    @Override
    public FileSystem getFileSystem() {
        return system;
    }

    @Override
    public boolean isAbsolute() {
        return syntax.isAbsolute();
    }

    @Override
    public Path getRoot() {
        return wrap(syntax.getRoot());
    }

    @Override
    public Path getFileName() {
        return wrap(syntax.getFileName());
    }

    @Override
    public Path getParent() {
        return wrap(syntax.getParent());
    }

    @Override
    public int getNameCount() {
        return syntax.getNameCount();
    }

    @Override
    public Path getName(int index) {
        return wrap(syntax.getName(index));
    }

    @Override
    public Path subpath(int begin, int end) {
        return wrap(syntax.subpath(begin, end));
    }

    @Override
    public boolean startsWith(Path other) {
        return syntax.startsWith(unwrap(other));
    }

    @Override
    public boolean endsWith(Path other) {
        return syntax.endsWith(unwrap(other));
    }

    @Override
    public Path normalize() {
        return wrap(syntax.normalize());
    }

    @Override
    public Path resolve(Path other) {
        return wrap(syntax.resolve(unwrap(other)));
    }

    @Override
    public Path relativize(Path other) {
        return wrap(syntax.relativize(unwrap(other)));
    }

    @Override
    public Path toAbsolutePath() {
        return wrap(syntax.toAbsolutePath());
    }

    @Override
    public Path toRealPath(LinkOption... options) throws IOException {
        system.provider().checkAccess(this);
        return toAbsolutePath().normalize();
    }

    @Override
    public int compareTo(Path other) {
        return syntax.compareTo(unwrap(other));
    }

    @Override
    public String toString() {
        return syntax.toString();
    }

    @Override
    public File toFile() {
        throw new UnsupportedOperationException("java.io.File would use the real disk: " + this);
    }

    @Override
    public URI toUri() {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public WatchKey register(
            WatchService service, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... how) {
        throw new UnsupportedOperationException("this call is not simulated");
    }
}
