package turtlelab.labctl.lab.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The steps that remove a cause on one node, before that node is started again. */
final class NodeRemedies {
    private NodeRemedies() {}

    /** Empty if the cause needs no such step. */
    static Optional<RepairStep> find(Finding finding, Evidence evidence) {
        if (finding.node().isEmpty()) {
            return Optional.empty();
        }
        var node = finding.node().get();
        if (finding.cause() == Cause.SETTING) {
            return Optional.of(reset(node.name(), finding.subjects()));
        }
        var instruction = describe(
                finding, node.name(), evidence.status().report(node).process().isPresent());
        return instruction.isEmpty()
                ? Optional.empty()
                : Optional.of(RepairStep.manual(RepairStep.Action.REPAIR_HOST, instruction));
    }

    private static String describe(Finding finding, String name, boolean runs) {
        return switch (finding.cause()) {
            case PORT_CLOSED ->
                finding.subjects().stream().map(it -> "open the port " + it).collect(Collectors.joining(" and "))
                        + " (`nft list ruleset` shows the firewall's rules)"
                        + (runs ? ", unless " + name + " is still starting" : "");
            case DISK_FULL -> "free space on the disk of " + name;
            case DISK_ERROR ->
                finding.subjects().isEmpty()
                        ? "make the file in the error of " + name + " usable again"
                        : "give %s back to your user, readable and writable (`chown -R` and `chmod -R u+rwX`)"
                                .formatted(finding.subjects().getFirst());
            case OUT_OF_MEMORY -> "give " + name + " more memory (for turtled, raise heap in lab.yaml)";
            case FILE_LIMIT ->
                "let " + name
                        + " open more files (`ulimit -n`, or LimitNOFILE= of its unit), or close connections to it";
            case DATA_LOCKED ->
                "end the process that has the data files of " + name + " open (`lsof` shows it)"
                        + (runs ? ", unless " + name + " is only slow to open them" : "");
            case VERSION ->
                "give %1$s the cluster's version of etcd again, with `labctl restart %1$s --engine etcd@VERSION`"
                        .formatted(name);
            default -> "";
        };
    }

    static RepairStep reset(String node, List<String> flags) {
        return RepairStep.run(RepairStep.Action.RESET_SETTING, "config", node, "--reset", String.join(",", flags));
    }
}
