package turtlelab.labctl.cli.lifecycle;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;

/** {@code labctl exec}. */
@CommandLine.Command(
        name = "exec",
        header = "Run a command on a node's machine.",
        description = "The command finds ETCDCTL_ENDPOINTS (this node), LAB_NODE,"
                + " LAB_ADDRESS and LAB_ENDPOINTS (all nodes) in its environment. Exits with the command's exit code.",
        footer = {
            "%nExamples:",
            "  labctl exec turtle1 -- etcdctl endpoint status",
            "  labctl exec leader -- sh -c 'curl -s $ETCDCTL_ENDPOINTS/version'"
        })
public final class ExecCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Parameters(index = "0", paramLabel = "NODE", description = "Where to run it: a name, leader or follower.")
    private String name = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "What to run.")
    private List<String> args = List.of();

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.existing();
        var node = new NodeArguments(lab, options.session()).selector().selectOne(name);
        new ClusterProbe(lab).requireOwnEndpoints();
        var command = ShellCommand.of(withoutDashes(args)).with(environment(lab, node));
        return lab.driver().shell(node).attach(command, options.session().streams());
    }

    /** Drops the optional {@code --} between the node and the command. */
    private static List<String> withoutDashes(List<String> args) {
        return args.size() > 1 && args.getFirst().equals("--") ? args.subList(1, args.size()) : args;
    }

    /** The client URLs as seen from the nodes. */
    private static String clientUrls(LiveLab lab) {
        return lab.spec().nodes().stream().map(node -> lab.urls(node).client()).collect(Collectors.joining(","));
    }

    private static Map<String, String> environment(LiveLab lab, NodeSpec node) {
        return Map.of(
                "ETCDCTL_ENDPOINTS", lab.urls(node).client(),
                "LAB_NODE", node.name(),
                "LAB_ADDRESS", lab.placement(node).peer().host(),
                "LAB_ENDPOINTS", clientUrls(lab));
    }
}
