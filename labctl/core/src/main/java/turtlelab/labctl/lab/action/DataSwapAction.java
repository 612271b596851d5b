package turtlelab.labctl.lab.action;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/** An action that gives a stopped node a restored data dir. Its old data is kept beside it. */
public record DataSwapAction(LiveLab lab, ProgressReporter progress) {
    private static final Duration COPY_TIMEOUT = Duration.ofHours(1);

    /** Prints the new place of the old data, if there is any. */
    private static final String SET_ASIDE = "mkdir -p \"$0\" && if [ -e \"$0/member\" ];"
            + " then old=$(mktemp -d \"$0/replaced-XXXXXX\") && mv \"$0/member\" \"$old\" && echo \"$old\"; fi";

    /** Copies the directory to the one node. */
    public void run(List<NodeSpec> nodes, Path restored) throws InterruptedException {
        check(nodes, restored);
        var node = nodes.getFirst();
        var data = lab.placement(node).data();
        var staging = lab.folder().path().resolve("restoring-" + node.name() + ".d");
        FileTree.remove(staging);
        try {
            var copy = Files.createDirectories(staging.resolve(node.name())).resolve("member");
            new LocalShell(COPY_TIMEOUT)
                    .expect(ShellCommand.of(
                            "cp", "-R", restored.resolve("member").toString(), copy.toString()));
            lab.driver()
                    .shell(node)
                    .expect(ShellCommand.of("/bin/sh", "-c", SET_ASIDE, data.toString()))
                    .lines()
                    .forEach(it -> progress.note("%s keeps its old data in %s".formatted(node.name(), it)));
            if (lab.driver() instanceof MachineDriver machines) {
                new DataUploader(lab, machines, nodes, progress).upload(staging);
            } else {
                Files.move(copy, data.onHost().resolve("member"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            FileTree.remove(staging);
        }
    }

    private void check(List<NodeSpec> nodes, Path restored) {
        require(nodes.size() == 1, "name one node, since each member has its own restored data");
        require(RestoreAction.isPossibleOn(lab.driver()), "use the driver local, netns or vagrant");
        require(
                Files.isDirectory(restored.resolve("member")),
                restored + " is not a data dir: create it with `etcdutl snapshot restore`");
        require(
                lab.spec().engine().dataDirError(restored).isEmpty(),
                "it was restored for the other engine: use `labctl etcdutl` for turtled, and etcd's own tool for etcd");
        require(
                EndpointOwner.of(lab, nodes.getFirst()).process().isEmpty(),
                nodes.getFirst().name() + " is running: stop it first");
    }

    private static void require(boolean condition, String fix) {
        if (!condition) {
            throw LabException.refused("--data-from: " + fix);
        }
    }
}
