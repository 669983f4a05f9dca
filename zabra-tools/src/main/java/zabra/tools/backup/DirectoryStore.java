package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import zabra.storage.FileSystemDisk;
import zabra.tools.data.DataLocation;

/**
 * Keeps objects as files that only their owner can read. It never creates its root, which may be an
 * absent mount.
 */
record DirectoryStore(Path root) implements ObjectStore {
    @Override
    public List<String> list(String prefix) throws IOException {
        if (Files.notExists(root)) {
            throw new IOException(root + ": no such directory. Create or mount it");
        }
        List<String> keys = new ArrayList<>();
        for (String name : names(root)) {
            if (!name.startsWith(prefix)) {
                continue;
            }
            if (Series.NAME.matcher(name).matches()) {
                names(root.resolve(name)).forEach(file -> keys.add(name + "/" + file));
            } else {
                keys.add(name);
            }
        }
        return keys;
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Override
    public void put(String key, ByteBuffer bytes) throws IOException {
        Path file = root.resolve(key);
        Path directory = file.getParent();
        if (!Files.isDirectory(directory)) {
            // A log alone is useless, so only a snapshot may begin a series.
            if (Piece.parse(key).filter(Piece::isLog).isPresent()) {
                throw new IOException(directory + " has disappeared");
            }
            Files.createDirectory(directory);
            new FileSystemDisk(root, false).syncDirectory();
        }
        Path temporary = Files.createTempFile(directory, "upload", ".tmp");
        try {

            try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                channel.force(false);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
        new FileSystemDisk(directory, false).syncDirectory();
    }

    @Override
    public boolean exists(String key) {
        return Files.isRegularFile(root.resolve(key));
    }

    @Override
    public byte[] get(String key) throws IOException {
        return Files.readAllBytes(root.resolve(key));
    }

    @Override
    public void delete(String key) throws IOException {
        Path file = root.resolve(key);
        Files.deleteIfExists(file);
        if (!DataLocation.holds(file.getParent(), "")) {
            Files.deleteIfExists(file.getParent());
        }
    }

    @Override
    public String describe(String key) {
        return root.resolve(key).toString();
    }
}
