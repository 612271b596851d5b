package turtlelab.node.storage.files;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** A folder of the real file system. */
public record DiskFolder(Path path) implements StateFolder {
    @Override
    public String describe(String name) {
        return path.resolve(name).toString();
    }

    @Override
    public List<String> list() throws IOException {
        try (var files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Override
    public StateFile open(String name) throws IOException {
        var file = path.resolve(name);
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (FileAlreadyExistsException _) {
            // the usual case
        }
        return DiskFile.open(file);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(path.resolve(from), path.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(path.resolve(name));
    }

    /** By a channel that an interrupted thread does not close, unlike a FileChannel. */
    @Override
    public void sync() throws IOException {
        try (var folder = AsynchronousFileChannel.open(path, StandardOpenOption.READ)) {
            folder.force(true);
        }
    }
}
