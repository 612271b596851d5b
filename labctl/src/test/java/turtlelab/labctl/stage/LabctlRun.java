package turtlelab.labctl.stage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import turtlelab.drivers.api.Driver;
import turtlelab.join.base.Clock;
import turtlelab.join.base.StdStreams;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.cli.open.CliSession;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.roster.LabRegistry;
import turtlelab.labctl.render.Terminal;

/**
 * The result of a labctl run: exit code, stdout, stderr.
 */
public record LabctlRun(int exitCode, String out, String err) {

    /** Runs labctl in this folder, with nodes on this driver. */
    public static LabctlRun labctl(Path folder, Driver driver, String... args) {
        return labctl(folder, driver, Map.of(), args);
    }

    /** Runs labctl with these variables and no others. */
    public static LabctlRun labctl(
            Path folder, Driver driver, Map<String, String> environment, String... args) {
        return labctl(folder, driver, environment, TestLabs.surroundings(folder), args);
    }

    /**
 * Runs labctl with this clock.
 */
    public static LabctlRun labctl(Path folder, Driver driver, Clock time, String... args) {
        return labctl(folder, driver, Map.of(), TestLabs.surroundings(folder, time), args);
    }

    private static LabctlRun labctl(
            Path folder,
            Driver driver,
            Map<String, String> environment,
            LiveLab.HostContext hostContext,
            String... args) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var streams = new StdStreams(new ByteArrayInputStream(new byte[0]), print(out), print(err));
        var session =
                new CliSession(
                        streams,
                        Terminal.none(),
                        environment,
                        folder,
                        (_, _) -> driver,
                        hostContext,
                        environment.containsKey("LAB_ROSTER")
                                ? LabRegistry.of(environment)
                                : new LabRegistry(folder.resolve("no-roster")));
        int exit = new Labctl(session).run(args);
        return new LabctlRun(exit, out.toString(UTF_8), err.toString(UTF_8));
    }

    private static PrintStream print(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, UTF_8);
    }
}
