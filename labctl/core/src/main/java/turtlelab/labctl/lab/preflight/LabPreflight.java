package turtlelab.labctl.lab.preflight;

import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.lab.LiveLab;

/**
 * The preflight checks for nodes that are about to start. They run before anything is created,
 * since otherwise a node dies later, or another process responds on its address and misleads.
 */
public record LabPreflight(LiveLab lab) {

    /**
     * Checks that these stopped nodes can run here.
     *
     * @throws LabException listing every problem with its fix
     */
    public void check(List<NodeSpec> nodes) {
        if (nodes.stream().anyMatch(lab::hasLocalFiles)) {
            LocalDriver.requireSupported();
        }
        if (!nodes.isEmpty()) {
            requireNoProblems(findings(nodes));
        }
    }

    /**
     * The same for those of these nodes that are not running; remote machines are not queried.
     *
     * @throws LabException listing every problem with its fix
     */
    public void checkIdle(List<NodeSpec> nodes) {
        var addressCheck = new AddressCheck(lab);
        check(nodes.stream()
                .filter(node -> addressCheck.isLocal(node) || lab.hasLocalFiles(node))
                .filter(node -> lab.process(node).isEmpty())
                .toList());
    }

    private List<Diagnostic> findings(List<NodeSpec> nodes) {
        var findings = new ArrayList<>(new AddressCheck(lab).findings(nodes));
        int here = (int) nodes.stream().filter(lab::hasLocalFiles).count();
        if (here > 0) { // else it is a machine's own memory and disk
            var resources = new ResourceCheck(lab);
            boolean isNew = !lab.folder().isRecorded(); // the heap cannot be changed later
            int newProcesses =
                    here - (int) nodes.stream().filter(this::hasStandby).count();
            if (newProcesses > 0) {
                findings.add(resources.memory(newProcesses, isNew ? nodes.size() : 0));
            }
            findings.add(resources.disk(here));
            findings.addAll(new LeftoverDataCheck(lab).findings(nodes));
            findings.addAll(ofOtherEngine(nodes));
        }
        return findings;
    }

    private boolean hasStandby(NodeSpec node) {
        return lab.driver() instanceof LocalDriver local && local.standby(node).isWaiting();
    }

    private List<Diagnostic> ofOtherEngine(List<NodeSpec> nodes) {
        return nodes.stream()
                .filter(lab::hasLocalFiles)
                .flatMap(it -> lab
                        .spec()
                        .engine()
                        .dataDirError(lab.placement(it).data().onHost())
                        .stream())
                .map(what -> Diagnostic.problem(what, ""))
                .toList();
    }

    /**
     * Requires that none of these findings is a problem.
     *
     * @throws LabException listing all problems
     */
    public static void requireNoProblems(List<Diagnostic> findings) {
        var problems = findings.stream().filter(Diagnostic::isProblem).toList();
        if (!problems.isEmpty()) {
            throw LabException.refused("nothing was started:%n%s".formatted(format(problems)));
        }
    }

    /** A fix shared by consecutive problems is printed once, after the last. */
    private static String format(List<Diagnostic> problems) {
        var lines = new ArrayList<String>();
        for (int i = 0; i < problems.size(); i++) {
            var problem = problems.get(i);
            lines.add("  " + problem.what());
            boolean sharesFix =
                    i + 1 < problems.size() && problems.get(i + 1).fix().equals(problem.fix());
            if (!sharesFix && !problem.fix().isEmpty()) {
                lines.add("    fix: " + problem.fix());
            }
        }
        return String.join(System.lineSeparator(), lines);
    }
}
