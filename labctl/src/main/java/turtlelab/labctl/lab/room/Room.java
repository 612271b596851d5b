package turtlelab.labctl.lab.room;

import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.lab.LiveLab;

/**
 * The preflight checks for nodes that are about to start. They run before anything is created, since otherwise a node dies later, or another process responds on its address and misleads.
 */
public record Room(LiveLab lab) {

    /**
 * Checks that these stopped nodes can run here.
 * @throws LabFailure listing every problem with its fix
 */
    public void check(List<NodeSpec> nodes) {
        if (!nodes.isEmpty()) {
            refuse(findings(nodes));
        }
    }

    /**
 * The same for those of these nodes that are not running; remote machines are not queried.
 * @throws LabFailure listing every problem with its fix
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
            boolean isNew = !lab.folder().isRecorded(); // the heap cannot be changed later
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
 * Requires that none of these findings is a problem.
 * @throws LabFailure listing all problems
 */
    public static void refuse(List<Finding> findings) {
        var problems = findings.stream().filter(Finding::isProblem).toList();
        if (!problems.isEmpty()) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED, "nothing was started:%n%s".formatted(told(problems)));
        }
    }

    /**
 * A fix shared by consecutive problems is printed once, after the last.
 */
    private static String told(List<Finding> problems) {
        var lines = new ArrayList<String>();
        for (int i = 0; i < problems.size(); i++) {
            var problem = problems.get(i);
            lines.add("  " + problem.what());
            boolean goesOn =
                    i + 1 < problems.size() && problems.get(i + 1).cure().equals(problem.cure());
            if (!goesOn && !problem.cure().isEmpty()) {
                lines.add("    fix: " + problem.cure());
            }
        }
        return String.join(System.lineSeparator(), lines);
    }
}
