package turtlelab.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The record of what tests did to a cluster, which is saved with its logs when one fails. */
final class FailureEvidence {
    /** labctl writes this file if a test has named a client. */
    static final String EXPLANATION = "explanation.txt";

    private static final int MAX_EVENTS = 10_000;

    private final Deque<String> timeline = new ArrayDeque<>();

    synchronized void add(String event) {
        if (timeline.size() == MAX_EVENTS) {
            timeline.removeFirst();
        }
        timeline.add(Instant.now() + "  " + event);
    }

    /** Writes the files, and returns their folder. */
    synchronized Path save(TemporaryLabProcess lab, ExtensionContext test) throws IOException {
        // The hash tells the cases of a parameterized test apart.
        var name = "%s.%s-%08x"
                .formatted(
                        test.getRequiredTestClass().getSimpleName(),
                        test.getRequiredTestMethod().getName(),
                        test.getUniqueId().hashCode());
        var folder =
                Files.createDirectories(Path.of(System.getProperty("turtlelab.reports", "target/turtlelab"), name));
        Files.write(folder.resolve("fault-timeline.txt"), timeline);
        Files.deleteIfExists(folder.resolve(EXPLANATION)); // of an earlier run
        lab.process().request("explain", folder.toAbsolutePath().toString());
        for (var node : lab.values("LAB_NODES")) {
            Files.writeString(
                    folder.resolve(node + ".log"),
                    lab.run(List.of("logs", node, "--tail=2000")).output());
        }
        return folder.toAbsolutePath();
    }
}
