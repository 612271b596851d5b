package turtlelab.labctl.lab.action;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Collectors;
import turtlelab.drivers.api.LabRelocation;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/** A notice of which data the nodes will use after the lab directory was moved or copied. */
record RelocationNotice(LiveLab lab, ProgressReporter progress) {

    /** Prints the notice, if any, before nodes start; some may be running already. */
    void print(Collection<NodeSpec> running) {
        LabRelocation.of(lab.folder().path()).ifPresent(labRelocation -> print(labRelocation, running));
    }

    private void print(LabRelocation labRelocation, Collection<NodeSpec> running) {
        var oldPath = labRelocation.original();
        if (new LabFolder(oldPath).isRecorded()) {
            progress.note("another lab is in %s, where this one was before: each has its own data".formatted(oldPath));
            return;
        }
        progress.note("this lab was moved from %s: it continues with its data here".formatted(oldPath));
        if (lab.spec().nodes().stream().anyMatch(node -> hasDataIn(oldPath, node))) {
            progress.note("data written to %s since the move stays there".formatted(oldPath));
        }
        if (!running.isEmpty()) {
            var names = running.stream().map(NodeSpec::name).sorted();
            progress.note("started before the move: %s. To switch to the new path, run `labctl restart`"
                    .formatted(names.collect(Collectors.joining(", "))));
        }
    }

    private static boolean hasDataIn(Path oldPath, NodeSpec node) {
        return Files.exists(oldPath.resolve(node.name()).resolve("data"));
    }
}
