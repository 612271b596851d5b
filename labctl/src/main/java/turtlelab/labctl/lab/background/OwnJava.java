package turtlelab.labctl.lab.background;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.drivers.exec.Command;

/**
 * A builder of commands for a small JVM with labctl's classes, for work that outlives a command.
 */
public final class OwnJava {
    private static final List<String> JAVA =
            List.of(
                    "-Xms8m",
                    "-Xmx192m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:-UsePerfData",
                    "-XX:+ExitOnOutOfMemoryError",
                    "-Xlog:disable",
                    "-Djava.locale.providers=SPI",
                    "--enable-native-access=ALL-UNNAMED");

    /**
 * The flags of this JVM that let the child use the same AOT cache.
 */
    private static final Pattern CACHE =
            Pattern.compile(
                    "-XX:(AOTCache=|\\+UnlockDiagnostic|ArchiveRelocation|-AOT\\w+Caching).*");

    /**
 * The system property with the path of {@code labctl/bin/launch}, set by programs that embed labctl's classes and so have no cache for them.
 */
    private static final String LAUNCHER = "labctl.ownJava";

    private OwnJava() {}

    /** The command that runs this main class. */
    public static Command running(String main, List<String> arguments) {
        var launcher = System.getProperty(LAUNCHER);
        var words = launcher == null ? likeThisJava(main) : byLauncher(launcher, main);
        words.addAll(arguments);
        var environment = new HashMap<>(System.getenv());
        environment.put(
                "CLASSPATH",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .filter(it -> !it.isEmpty())
                        .map(it -> Path.of(it).toAbsolutePath().toString())
                        .collect(Collectors.joining(File.pathSeparator)));
        environment.put(
                "TURTLE_BUILD", "never"); // a restarted node must run the same build
        return Command.of(words).with(environment);
    }

    private static List<String> likeThisJava(String main) {
        var words = new ArrayList<String>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ProcessHandle.current().info().arguments().stream()
                .flatMap(Stream::of)
                .filter(CACHE.asMatchPredicate())
                .forEach(words::add);
        words.addAll(JAVA);
        words.add(main);
        return words;
    }

    private static List<String> byLauncher(String launcher, String main) {
        var words = new ArrayList<>(List.of(launcher, "labctl", "labctl", main));
        words.addAll(JAVA);
        words.add("--");
        return words;
    }
}
