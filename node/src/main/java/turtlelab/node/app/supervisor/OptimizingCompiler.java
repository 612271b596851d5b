package turtlelab.node.app.supervisor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Java's second compiler wants a whole processor for the first minute of load, which a young node
 * needs for requests. Linux lets a program lower the priority of any of its threads.
 */
public final class OptimizingCompiler {
    /** Not the lowest priority: a collection waits for this thread too, on a busy machine. */
    private static final int NICE = 10;

    private static final Logger LOG = LoggerFactory.getLogger(OptimizingCompiler.class);
    private static final Path THREADS = Path.of("/proc/self/task");
    private static final int PRIO_PROCESS = 0;

    private OptimizingCompiler() {}

    /** Lets all other threads go first. Where that cannot be done, only speed suffers. */
    public static void giveWay() {
        try {
            for (var thread : threads()) {
                var id = Long.parseLong(String.valueOf(thread.getFileName()));
                CLibrary.call("setpriority", PRIO_PROCESS, id, NICE, 0, 0, 0);
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("the optimizing compiler keeps its priority: {}", e.toString());
        }
    }

    private static List<Path> threads() throws IOException {
        try (var all = Files.list(THREADS)) {
            return all.filter(OptimizingCompiler::compiles).toList();
        }
    }

    private static boolean compiles(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).startsWith("C2 Compiler");
        } catch (IOException _) { // it has just ended
            return false;
        }
    }
}
