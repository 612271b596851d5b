package turtlelab.labctl.lab;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.host.HostSystem;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.debug.DebugOutput;

/**
 * A builder of commands for a small JVM with labctl's classes, for work that outlives a command.
 */
public final class ChildJvm {
    private static final List<String> JVM_FLAGS = List.of(
            "-Xms8m",
            "-Xmx192m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-XX:+ExitOnOutOfMemoryError",
            "-Xlog:disable",
            "-Djava.locale.providers=SPI",
            "-Dio.netty.jfr.enabled=false",
            "--sun-misc-unsafe-memory-access=allow",
            "--enable-native-access=ALL-UNNAMED");

    /** The flags of this JVM that let the child use the same AOT cache. */
    private static final Pattern CACHE_FLAGS =
            Pattern.compile("-XX:(AOTCache=|\\+UnlockDiagnostic|ArchiveRelocation|-AOT\\w+Caching).*");

    /**
     * The system property with the path of {@code labctl/bin/launch}, set by programs that embed
     * labctl's classes and so have no cache for them.
     */
    private static final String LAUNCHER = "labctl.ownJava";

    private static final String LABCTL = "turtlelab.labctl.cli.Labctl";

    private ChildJvm() {}

    /** The command that runs labctl itself. */
    public static ShellCommand labctl(List<String> arguments) {
        return command(LABCTL, arguments);
    }

    /** The command that runs this main class. */
    public static ShellCommand command(String main, List<String> arguments) {
        var launcher = System.getProperty(LAUNCHER);
        var argv = launcher == null ? likeThisJvm(main) : byLauncher(launcher, main);
        argv.addAll(arguments);
        var environment = new HashMap<>(System.getenv());
        environment.put(
                "CLASSPATH",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .filter(it -> !it.isEmpty())
                        .map(it -> Path.of(it).toAbsolutePath().toString())
                        .collect(Collectors.joining(File.pathSeparator)));
        environment.put(DebugOutput.VARIABLE, "0"); // nobody reads its output, which would grow without a bound
        environment.put("TURTLE_BUILD", "never"); // a restarted node must run the same build
        return ShellCommand.of(argv).with(environment);
    }

    private static List<String> likeThisJvm(String main) {
        var argv = new ArrayList<String>();
        argv.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ProcessHandle.current().info().arguments().stream()
                .flatMap(Stream::of)
                .filter(CACHE_FLAGS.asMatchPredicate())
                .forEach(argv::add);
        argv.addAll(JVM_FLAGS);
        argv.addAll(HostSystem.jvmFlags());
        argv.add(main);
        return argv;
    }

    private static List<String> byLauncher(String launcher, String main) {
        var argv = new ArrayList<>(List.of(launcher, "labctl", "labctl", main));
        argv.addAll(JVM_FLAGS);
        argv.add("--");
        return argv;
    }
}
