package turtlelab.node.app.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import turtlelab.node.app.TestNode;

/** A helper that runs {@code turtled snapshot} and requires success. */
final class SnapshotCli {
    private SnapshotCli() {}

    /** Restores the data dir for a node of this cluster. */
    static void restore(TestNode node, Path file, String cluster, String... more) {
        var args = new ArrayList<>(List.of(
                "restore",
                file.toString(),
                "--name=" + node.name(),
                "--initial-cluster=" + cluster,
                "--initial-advertise-peer-urls=" + node.peerUrl(),
                "--data-dir=" + node.directory()));
        args.addAll(List.of(more));
        run(args);
    }

    static String status(Path file) {
        return run(List.of("status", file.toString()));
    }

    private static String run(List<String> args) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var code = new NodeSnapshotCommand(new PrintStream(out), new PrintStream(err)).run(args);
        assertThat(code).as(err.toString(StandardCharsets.UTF_8)).isZero();
        return out.toString(StandardCharsets.UTF_8).strip();
    }
}
