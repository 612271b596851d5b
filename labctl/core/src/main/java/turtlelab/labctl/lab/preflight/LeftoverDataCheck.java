package turtlelab.labctl.lab.preflight;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;

/**
 * A check for data in the directories of new nodes that no recorded lab owns. Data of a single
 * cluster on all nodes is accepted, as after a snapshot restore; mixed data could never form a
 * cluster.
 */
public record LeftoverDataCheck(LiveLab lab) {

    private static final String CLUSTER = "cluster ";
    private static final String NO_DATA = "";

    /** The findings for those of these nodes that are new to the lab. */
    public List<Diagnostic> findings(List<NodeSpec> nodes) {
        var recorded = lab.folder().recorded();
        var fresh = nodes.stream()
                .filter(lab::hasLocalFiles)
                .filter(it -> !recorded.map(LabSpec::nodes).orElse(List.of()).contains(it))
                .toList();
        var clusters = fresh.stream().map(this::cluster).distinct().toList();
        boolean fit = recorded.isEmpty() && clusters.size() == 1;
        return fit
                ? List.of()
                : fresh.stream()
                        .filter(it -> !cluster(it).equals(NO_DATA))
                        .map(this::finding)
                        .toList();
    }

    private Diagnostic finding(NodeSpec node) {
        var data = data(node).toString();
        return Diagnostic.problem(
                "%s: data of another lab is in %s".formatted(node.name(), data),
                "move it away, or remove it (%s)"
                        .formatted(ShellCommand.of("rm", "-r", data).commandLine()));
    }

    private Path data(NodeSpec node) {
        return lab.driver().location(node).data().onHost();
    }

    /** The cluster that the node's data belongs to; real etcd does not store it in plain text. */
    private String cluster(NodeSpec node) {
        var member = data(node).resolve("member");
        if (!Files.isDirectory(member)) {
            return NO_DATA;
        }
        try (var lines = Files.lines(member.resolve("identity"))) {
            return lines.filter(line -> line.startsWith(CLUSTER)).findFirst().orElse(CLUSTER);
        } catch (IOException | UncheckedIOException _) {
            return CLUSTER;
        }
    }
}
