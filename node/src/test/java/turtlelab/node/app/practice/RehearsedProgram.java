package turtlelab.node.app.practice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.node.app.Rehearsal;

/**
 * The classes under test with an AOT cache, as users have them: without one a start takes three
 * times the work. The cache wants jars, which Maven makes only after the tests. It is made once for
 * each build, by the test process that needs it first.
 */
public final class RehearsedProgram {
    private static final Path FOLDER = Path.of("target/rehearsed").toAbsolutePath();
    private static final Path CACHE = FOLDER.resolve("turtled.aot");
    private static final Path STAMP = FOLDER.resolve("stamp");
    private static final List<Path> PARTS =
            Stream.of(
                            System.getProperty(
                                            "surefire.test.class.path",
                                            System.getProperty("java.class.path"))
                                    .split(File.pathSeparator, -1))
                    .filter(it -> !it.isEmpty() && !it.matches(".*test-classes/?"))
                    .map(Path::of)
                    .toList();

    private static boolean isReady;

    private RehearsedProgram() {}

    /** The words that start its Java, up to further flags and the main class. */
    public static synchronized List<String> command() throws IOException {
        if (!isReady) {
            Files.createDirectories(FOLDER);
            try (var file =
                            FileChannel.open(
                                    FOLDER.resolve("lock"),
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.WRITE);
                    var _ = file.lock()) {
                refresh();
            }
            isReady = true;
        }
        return words("-XX:AOTCache=" + CACHE);
    }

    private static List<String> words(String... more) {
        var words = new ArrayList<String>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(
                List.of(
                        "-XX:+UseSerialGC",
                        "-Xlog:disable",
                        "-Djava.locale.providers=SPI",
                        "-XX:UserThreadWaitAttemptsAtExit=0",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp"));
        words.add(
                PARTS.stream()
                        .map(RehearsedProgram::jar)
                        .collect(Collectors.joining(File.pathSeparator)));
        words.addAll(List.of(more));
        return words;
    }

    private static String jar(Path part) {
        return (Files.isDirectory(part) ? FOLDER.resolve(PARTS.indexOf(part) + ".jar") : part)
                .toString();
    }

    private static void refresh() throws IOException {
        var stamp = stamp();
        if (Files.exists(STAMP) && Files.readString(STAMP).equals(stamp)) {
            return;
        }
        Files.deleteIfExists(CACHE);
        PARTS.stream().filter(Files::isDirectory).forEach(RehearsedProgram::pack);
        var words =
                words(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-AOTRecordTraining",
                        "-XX:AOTCacheOutput=" + CACHE,
                        Rehearsal.class.getName());
        var rehearsal =
                new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(FOLDER.resolve("log").toFile())
                        .start();
        // One that fails makes starts slower, nothing else.
        rehearsal
                .onExit()
                .completeOnTimeout(rehearsal, 3, TimeUnit.MINUTES)
                .join()
                .destroyForcibly();
        Files.writeString(STAMP, stamp);
    }

    private static void pack(Path classes) {
        int exit =
                ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "c0f",
                                jar(classes),
                                "-C",
                                classes.toString(),
                                ".");
        assertThat(exit).as("jar of %s", classes).isZero();
    }

    /** Changes whenever a class or a library does. */
    private static String stamp() throws IOException {
        var stamp = new StringBuilder();
        for (var part : PARTS) {
            try (var files = Files.walk(part)) {
                long times = files.mapToLong(it -> it.toFile().lastModified()).sum();
                stamp.append(part).append(' ').append(times).append('\n');
            }
        }
        return stamp.toString();
    }
}
