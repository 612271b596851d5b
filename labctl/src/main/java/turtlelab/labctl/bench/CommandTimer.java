package turtlelab.labctl.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/** A timer of whole commands in a lab's folder, run as a user's shell would run them. */
record CommandTimer(Path folder, Set<String> userVariables) {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** This variable, unlike JDK_JAVA_OPTIONS, comes after the launcher's -Xlog:disable. */
    private static final Map<String, String> LOG_STARTUP =
            Map.of("_JAVA_OPTIONS", "-Xlog:startuptime:stderr:timemillis,uptimemillis");

    private static final Pattern JVM_READY = Pattern.compile("\\[(\\d+)ms *]\\[(\\d+)ms *] Create VM");

    /** The milliseconds before the JVM, in its startup, and from there to the exit. */
    record Phases(long launcher, long jvmStart, long program) {
        static Phases of(long beginMillis, String jvmLog, long endMillis) {
            var line = JVM_READY.matcher(jvmLog);
            if (!line.find()) {
                throw LabException.unavailable("this JVM does not log its startup time");
            }
            long ready = Long.parseLong(line.group(1));
            long uptime = Long.parseLong(line.group(2));
            return new Phases(ready - uptime - beginMillis, uptime, endMillis - ready);
        }
    }

    /** The duration of a command, which must end with this exit code. */
    double millis(Path program, String arguments, int exitCode) {
        long begin = Clock.SYSTEM.nanos();
        run(command(program, arguments), exitCode);
        return (Clock.SYSTEM.nanos() - begin) / 1e6;
    }

    Phases phases(Path launcher, String arguments) {
        long begin = Instant.now().toEpochMilli();
        var output = run(command(launcher, arguments).with(LOG_STARTUP), 0);
        return Phases.of(begin, output.err(), Instant.now().toEpochMilli());
    }

    /** Without the variables that could direct it to the user's own cluster. */
    private ShellCommand command(Path program, String arguments) {
        var words = new ArrayList<>(List.of("env"));
        userVariables.stream()
                .filter(it -> it.startsWith("ETCDCTL_") || it.equals("LAB_SEAT"))
                .forEach(it -> words.addAll(List.of("-u", it)));
        words.add(program.toAbsolutePath().toString());
        words.addAll(List.of(arguments.split(" ", -1)));
        return ShellCommand.of(words).in(folder);
    }

    private static ShellOutput run(ShellCommand command, int exitCode) {
        var output = new LocalShell(TIMEOUT).run(command);
        if (output.exitCode() != exitCode) {
            throw LabException.unavailable("`%s` exited with %d: %s"
                    .formatted(
                            command.commandLine(),
                            output.exitCode(),
                            output.err().strip()));
        }
        return output;
    }
}
