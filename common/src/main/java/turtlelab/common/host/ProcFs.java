package turtlelab.common.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Linux's {@code /proc}. On other hosts its files do not exist, which every reader must expect. */
public final class ProcFs {
    private static final Path ROOT = Path.of("/proc");

    private ProcFs() {}

    public static Path root() {
        return ROOT;
    }

    public static boolean exists() {
        return Files.exists(ofSelf("stat"));
    }

    /** A file about this process, such as {@code limits}. */
    public static Path ofSelf(String name) {
        return ROOT.resolve("self").resolve(name);
    }

    /** A file about another process. */
    public static Path ofProcess(long pid, String name) {
        return ROOT.resolve(String.valueOf(pid)).resolve(name);
    }

    /** The target of a link, such as {@code cwd}; empty if the process is gone or is another user's. */
    public static String readLink(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException _) {
            return "";
        }
    }
}
