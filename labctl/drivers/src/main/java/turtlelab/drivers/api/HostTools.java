package turtlelab.drivers.api;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.host.HostSystem;
import turtlelab.common.host.ProgramSearch;
import turtlelab.drivers.exec.LabException;

/** Lookup of the programs that a driver needs on this host. */
public final class HostTools {

    private HostTools() {}

    /** An error message for the first program that is not on the {@code PATH}; empty if all are. */
    public static Optional<String> findMissing(Map<String, String> environment, String... programs) {
        return Stream.of(programs)
                .filter(program -> ProgramSearch.of(environment).find(program).isEmpty())
                .findFirst()
                .map(HostTools::describeMissing);
    }

    private static String describeMissing(String program) {
        boolean isFeature = program.equals("ssh") && HostSystem.isWindows();
        return "no `%s` on the PATH: %s"
                .formatted(program, isFeature ? "add OpenSSH Client under Settings, Optional features" : "install it");
    }

    /** The program's file on the {@code PATH}; throws a {@link LabException} that names it if there is none. */
    public static String require(Map<String, String> environment, String program) {
        return ProgramSearch.of(environment)
                .find(program)
                .map(Path::toString)
                .orElseThrow(() -> LabException.unavailable(describeMissing(program)));
    }

    /**
     * The program's file on the {@code PATH}, or else its bare name, for a later error to report.
     */
    public static String find(Map<String, String> environment, String program) {
        return ProgramSearch.of(environment).find(program).map(Path::toString).orElse(program);
    }
}
