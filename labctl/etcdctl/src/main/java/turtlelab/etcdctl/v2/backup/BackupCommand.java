package turtlelab.etcdctl.v2.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import turtlelab.common.host.HostFiles;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.v2.client.V2Invocation;

/**
 * {@code backup}: copies a stopped turtled's data dir without the member identity, so that it
 * cannot be started as that member by mistake. {@code turtled --force-new-cluster} starts the copy
 * as a new cluster.
 */
public final class BackupCommand {

    private static final int FAILED = 1;
    private static final String LOCK = "lock";
    private static final List<String> NOT_COPIED = List.of(LOCK, "identity", "wal", "etcd");

    private final V2Invocation v2Invocation;

    public BackupCommand(V2Invocation v2Invocation) {
        this.v2Invocation = v2Invocation;
    }

    /**
     * Copies.
     *
     * @throws CtlException when the node runs, or a file cannot be read or written
     */
    public void run() {
        var data = Path.of(v2Invocation.flags().text("data-dir", "")).resolve("member");
        var backup = required("backup-dir").resolve("member");
        if (!Files.isDirectory(data)) {
            throw failed("there is no data dir at " + data + ": name one by --data-dir");
        }
        try (var lock = FileChannel.open(data.resolve(LOCK), StandardOpenOption.WRITE)) {
            if (!isFree(lock)) {
                throw failed("%s is in use: stop its node first, or use 'snapshot save'".formatted(data));
            }
            copy(data, backup);
            copyAll(wal("wal-dir", data), wal("backup-wal-dir", backup));
        } catch (FileAlreadyExistsException e) {
            throw failed(e.getFile() + " is there already: name an empty --backup-dir");
        } catch (NoSuchFileException e) {
            throw failed("no file " + e.getFile() + ": is this the data dir of a turtled?");
        } catch (IOException | UncheckedIOException e) {
            throw failed(String.valueOf(e));
        }
        v2Invocation
                .streams()
                .err()
                .println("start it once with: turtled --force-new-cluster --data-dir " + backup.getParent());
    }

    private Path required(String flag) {
        var text = v2Invocation.flags().text(flag, "");
        if (text.isEmpty()) {
            throw failed("name a directory by --" + flag);
        }
        return Path.of(text);
    }

    private Path wal(String flag, Path member) {
        @Nullable String given = v2Invocation.flags().text(flag).orElse(null);
        return given == null ? member.resolve("wal") : Path.of(given);
    }

    private static void copy(Path from, Path to) throws IOException {
        HostFiles.createPrivateFolders(Objects.requireNonNullElse(to.getParent(), to));
        HostFiles.createPrivateFolders(to);
        for (var file : files(from)) {
            if (!NOT_COPIED.contains(file.getFileName().toString())) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    private static void copyAll(Path from, Path to) throws IOException {
        HostFiles.createPrivateFolders(to);
        for (var file : files(from)) {
            Files.copy(file, to.resolve(file.getFileName()));
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        var files = new ArrayList<Path>();
        try (var listed = Files.newDirectoryStream(folder)) {
            listed.forEach(files::add);
        }
        return files;
    }

    private static boolean isFree(FileChannel lock) throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    private static CtlException failed(String why) {
        return new CtlException(FAILED, "Error: " + why);
    }
}
