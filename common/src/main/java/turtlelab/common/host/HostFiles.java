package turtlelab.common.host;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** The file operations that differ between hosts. Unix has permission bits, and Windows has access control lists. */
public final class HostFiles {
    private static final int MAX_REPLACE_ATTEMPTS = 200;
    private static final Duration REPLACE_PAUSE = Duration.ofMillis(10);

    private HostFiles() {}

    /** Opens a file for writing. If it is created, only its owner can read it. */
    public static FileChannel openPrivately(Path file, Set<StandardOpenOption> options) throws IOException {
        if (!HostSystem.isWindows()) {
            return FileChannel.open(
                    file, options, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        var channel = FileChannel.open(file, options);
        try {
            restrictToOwner(file);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Creates a folder and its missing parents, each for its owner alone. Existing folders stay as they are. */
    public static void createPrivateFolders(Path folder) throws IOException {
        var parent = folder.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            createPrivateFolders(parent);
            restrictToOwner(Files.createDirectories(folder));
        }
    }

    /** Denies everybody but the owner access to a file or folder. */
    public static void restrictToOwner(Path path) throws IOException {
        if (!HostSystem.isWindows()) {
            setMode(path, Files.isDirectory(path) ? "rwx------" : "rw-------");
            return;
        }
        var view = Files.getFileAttributeView(path, AclFileAttributeView.class);
        var entry = AclEntry.newBuilder().setType(AclEntryType.ALLOW).setPermissions(AclEntryPermission.values());

        if (Files.isDirectory(path)) {
            entry.setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
        }
        var entries = new ArrayList<AclEntry>();
        for (var principal : ownerAndUser(path)) {
            entries.add(entry.setPrincipal(principal).build());
        }
        view.setAcl(entries);
    }

    /** The files of an elevated terminal belong to the group Administrators, which a normal terminal lacks. */
    private static Set<UserPrincipal> ownerAndUser(Path path) throws IOException {
        var owner = Files.getOwner(path);
        try {
            var user = path.getFileSystem()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName(System.getProperty("user.name"));
            return Set.copyOf(List.of(owner, user));
        } catch (IOException _) { // such as a domain account, away from its network
            return Set.of(owner);
        }
    }

    /** Lets all users read the file. On Windows it keeps the access rules of its folder. */
    public static void makeReadable(Path file) throws IOException {
        setMode(file, "rw-r--r--");
    }

    public static void makeExecutable(Path file) throws IOException {
        setMode(file, "rwxr-xr-x");
    }

    private static void setMode(Path path, String mode) throws IOException {
        if (!HostSystem.isWindows()) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
        }
    }

    /** Replaces a file atomically. Windows refuses that while a reader has the file open, so it is retried there. */
    public static void replace(Path file, Path replacement) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.move(replacement, file, StandardCopyOption.ATOMIC_MOVE);
                return;
            } catch (FileSystemException e) {
                if (!HostSystem.isWindows() || e instanceof NoSuchFileException || attempt == MAX_REPLACE_ATTEMPTS) {
                    throw e;
                }
                LockSupport.parkNanos(REPLACE_PAUSE.toNanos());
            }
        }
    }

    /**
     * A word that differs between a folder in which a daemon runs and a copy of it. On Unix it is the inode number,
     * which survives a move. Windows does not move a folder that is in use, so the path serves there.
     */
    public static String identity(Path folder) throws IOException {
        return String.valueOf(
                HostSystem.isWindows() ? folder.toRealPath().hashCode() : Files.getAttribute(folder, "unix:ino"));
    }

    /** A temporary folder that survives a reboot. On Unix all users share it. */
    public static Path persistentTempFolder() {
        return Path.of(HostSystem.isWindows() ? System.getProperty("java.io.tmpdir") : "/var/tmp");
    }

    /** A temporary folder with a short path, which the default one of macOS does not have. */
    public static Path shortTempFolder() {
        return Path.of(HostSystem.isWindows() ? System.getProperty("java.io.tmpdir") : "/tmp");
    }
}
