package turtlelab.labctl.lab.room;

import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.lab.LiveLab;

/**
 * Whether this machine has room for nodes that are about to start. Looked at before anything is
 * made, since a node that finds out by itself dies, and another that answers in its place misleads.
 */
public record Room(LiveLab lab) {

    /**
     * Goes on only where these nodes, of which none runs, can live.
     *
     * @throws LabFailure with all that keeps them from it, each with its cure
     */
    public void check(List<NodeSpec> nodes) {
        if (!nodes.isEmpty()) {
            refuse(findings(nodes));
        }
    }

    /**
     * The same for those of these nodes that do not run; nobody else's machine is asked.
     *
     * @throws LabFailure with all that keeps them from it, each with its cure
     */
    public void checkIdle(List<NodeSpec> nodes) {
        var addresses = new Addresses(lab);
        check(
                nodes.stream()
                        .filter(node -> addresses.isHere(node) || lab.keepsFilesHere(node))
                        .filter(node -> lab.process(node).isEmpty())
                        .toList());
    }

    private List<Finding> findings(List<NodeSpec> nodes) {
        var findings = new ArrayList<>(new Addresses(lab).findings(nodes));
        int here = (int) nodes.stream().filter(lab::keepsFilesHere).count();
        if (here > 0) { // else it is a machine's own memory and disk
            var supplies = new Supplies(lab);
            boolean isNew = !lab.folder().isRecorded(); // later nobody can choose another heap
            findings.add(supplies.memory(here, isNew ? nodes.size() : 0));
            findings.add(supplies.disk(here));
            findings.addAll(new Leftovers(lab).findings(nodes));
            findings.addAll(ofOtherEngine(nodes));
        }
        return findings;
    }

    private List<Finding> ofOtherEngine(List<NodeSpec> nodes) {
        return nodes.stream()
                .filter(lab::keepsFilesHere)
                .flatMap(it -> lab.lab().engine().refusal(lab.driver().place(it).data()).stream())
                .map(what -> Finding.problem(what, ""))
                .toList();
    }

    /**
     * Goes on only where none of these is a problem.
     *
     * @throws LabFailure with all that are
     */
    public static void refuse(List<Finding> findings) {
        var problems = findings.stream().filter(Finding::isProblem).toList();
        if (!problems.isEmpty()) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED, "nothing was started:%n%s".formatted(told(problems)));
        }
    }

    /** A cure that several have in common is told once, behind the last of them. */
    private static String told(List<Finding> problems) {
        var lines = new ArrayList<String>();
        for (int i = 0; i < problems.size(); i++) {
            var problem = problems.get(i);
            lines.add("  " + problem.what());
            boolean goesOn =
                    i + 1 < problems.size() && problems.get(i + 1).cure().equals(problem.cure());
            if (!goesOn && !problem.cure().isEmpty()) {
                lines.add("    cure: " + problem.cure());
            }
        }
        return String.join(System.lineSeparator(), lines);
    }
}
