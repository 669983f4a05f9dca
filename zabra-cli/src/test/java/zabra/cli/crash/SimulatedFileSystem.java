package zabra.cli.crash;

import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.Set;

/** Makes the paths of {@link SimulatedFiles}. Only the files of the JDK stay real. */
final class SimulatedFileSystem extends FileSystem {
    private final String jdk = System.getProperty("java.home");
    private final FileSystemProvider provider;
    private final FileSystem real;

    SimulatedFileSystem(FileSystemProvider provider, FileSystem real) {
        this.provider = provider;
        this.real = real;
    }

    @Override
    public Path getPath(String first, String... more) {
        Path path = real.getPath(first, more);
        return first.startsWith(jdk) ? path : new SimulatedPath(this, path);
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
        PathMatcher matcher = real.getPathMatcher(pattern);
        return path -> matcher.matches(((SimulatedPath) path).syntax());
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Set.of("basic");
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException("this call is not simulated");
    }
}
