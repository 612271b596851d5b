package turtlelab.drivers.api;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lookup of the programs that a driver needs on this host. */
public final class HostTools {

    private HostTools() {}

    /** An error message for the first program that is not on the {@code PATH}; empty if all are. */
    public static Optional<String> findMissing(Map<String, String> environment, String... programs) {
        return Stream.of(programs)
                .filter(program -> !isOnPath(environment, program))
                .findFirst()
                .map("no `%s` on the PATH: install it"::formatted);
    }

    /**
     * The program's file on the {@code PATH}, or else its bare name, for a later error to report.
     */
    public static String find(Map<String, String> environment, String program) {
        return folders(environment)
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst()
                .map(Path::toString)
                .orElse(program);
    }

    private static Stream<String> folders(Map<String, String> environment) {
        var path = environment.getOrDefault("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        return Stream.of(path.split(File.pathSeparator, -1));
    }

    private static boolean isOnPath(Map<String, String> environment, String program) {
        return folders(environment).anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}
