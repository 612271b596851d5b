package turtlelab.common.host;

import java.io.FileNotFoundException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A lookup of programs in the folders of a {@code PATH}, as the host's own shell does it. */
public record ProgramSearch(List<Path> folders, HostSystem system) {
    private static final String PATH = "PATH";
    private static final String DEFAULT_PATH = "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** Windows runs no file without one of these, although Java calls every file there executable. */
    private static final List<String> WINDOWS_EXTENSIONS = List.of(".exe", ".com", ".cmd", ".bat");

    public ProgramSearch {
        folders = List.copyOf(folders);
    }

    public static ProgramSearch of(Map<String, String> environment) {
        return of(environment, HostSystem.current());
    }

    static ProgramSearch of(Map<String, String> environment, HostSystem system) {
        boolean isWindows = system == HostSystem.WINDOWS;
        var folders = new ArrayList<Path>();
        for (var entry : readPath(environment, system).split(isWindows ? ";" : ":", -1)) {
            try {
                folders.add(Path.of(isWindows ? entry.replace("\"", "").strip() : entry));
            } catch (InvalidPathException _) {
                // A shell skips a damaged entry too.
            }
        }
        return new ProgramSearch(folders, system);
    }

    /** A search of these folders only. */
    public static ProgramSearch in(List<Path> folders) {
        return new ProgramSearch(folders, HostSystem.current());
    }

    /** The value of {@code PATH}, which Windows spells {@code Path}. */
    public static String readPath(Map<String, String> environment) {
        return readPath(environment, HostSystem.current());
    }

    private static String readPath(Map<String, String> environment, HostSystem system) {
        if (system != HostSystem.WINDOWS || environment.containsKey(PATH)) {
            return environment.getOrDefault(PATH, DEFAULT_PATH);
        }
        for (var variable : environment.entrySet()) {
            if (variable.getKey().equalsIgnoreCase(PATH)) {
                return variable.getValue();
            }
        }
        return "";
    }

    public Optional<Path> find(String program) {
        return findAll(program).findFirst();
    }

    /** All programs of this name, in the order of the folders. */
    public Stream<Path> findAll(String program) {
        boolean isComplete =
                system != HostSystem.WINDOWS || WINDOWS_EXTENSIONS.stream().anyMatch(program::endsWith);
        var names = isComplete
                ? List.of(program)
                : WINDOWS_EXTENSIONS.stream().map(program::concat).toList();
        return folders.stream()
                .flatMap(folder -> names.stream().map(folder::resolve))
                .filter(it -> Files.isExecutable(it) && !Files.isDirectory(it));
    }

    /**
     * Finds the POSIX shell for the user's commands. Git for Windows has one, but puts only {@code git} on the PATH.
     *
     * @throws FileNotFoundException which says what to install
     */
    public Path requireSh() throws FileNotFoundException {
        var fallback = system == HostSystem.WINDOWS
                ? findAll("git")
                        .map(it -> it.resolveSibling("../bin").normalize())
                        .toList()
                : List.of(Path.of("/bin"));
        return find("sh")
                .or(() -> new ProgramSearch(fallback, system).find("sh"))
                .orElseThrow(() -> new FileNotFoundException("commands need the program sh:"
                        + " install Git for Windows (`winget install Git.Git`), which has one"));
    }
}
