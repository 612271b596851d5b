package turtlelab.labctl.lab.action;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Collectors;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.Origin;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.Progress;

/**
 * A notice of which data the nodes will use after the lab directory was moved or copied.
 */
record Moved(LiveLab lab, Progress progress) {

    /**
 * Prints the notice, if any, before nodes start; some may be running already.
 */
    void tell(Collection<NodeSpec> running) {
        Origin.of(lab.folder().path()).ifPresent(origin -> tell(origin, running));
    }

    private void tell(Origin origin, Collection<NodeSpec> running) {
        var then = origin.then();
        if (new LabFolder(then).isRecorded()) {
            progress.note(
                    "another lab is in %s, where this one was before: each has its own data"
                            .formatted(then));
            return;
        }
        progress.note("this lab was moved from %s: it continues with its data here".formatted(then));
        if (lab.lab().nodes().stream().anyMatch(node -> isLeft(then, node))) {
            progress.note("data written to %s since the move stays there".formatted(then));
        }
        if (!running.isEmpty()) {
            var names = running.stream().map(NodeSpec::name).sorted();
            progress.note(
                    "started before the move: %s. To switch to the new path, run `labctl restart`"
                            .formatted(names.collect(Collectors.joining(", "))));
        }
    }

    private static boolean isLeft(Path then, NodeSpec node) {
        return Files.exists(then.resolve(node.name()).resolve("data"));
    }
}
