package turtlelab.features.stage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import turtlelab.labctl.lab.ProgramLocator;

/**
 * The programs of this source tree. Their first start runs the build and AOT training, which would exceed a scenario's timeouts, so it is done once in advance.
 */
public final class BuiltPrograms {

    private static final Set<String> DONE = new HashSet<>();

    private BuiltPrograms() {}

    /**
     * The launcher of a program that is ready to be started.
     *
     * @param launcher its path in the project, such as {@code labctl/bin/etcdctl}
     */
    public static synchronized Path program(String launcher) {
        var program = ProgramLocator.home().orElseThrow().resolve(launcher);
        if (DONE.add(launcher)) {
            build(program);
        }
        return program;
    }

    private static void build(Path program) {
        var builder = new ProcessBuilder(program.toString()).inheritIO();
        builder.environment().put("TURTLE_BUILD", "only");
        try {
            int status = builder.start().waitFor();
            if (status != 0) {
                throw new IllegalStateException(program + " cannot be built: exit " + status);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
