package turtlelab.labctl.lab.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cert.CertProblem;
import turtlelab.labctl.cert.LabCa;
import turtlelab.labctl.lab.diagnosis.Evidence.Fact;
import turtlelab.labctl.lab.diagnosis.RepairStep.Action;
import turtlelab.labctl.lab.diagnosis.RepairStep.Loss;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.lab.status.Symptom;

/**
 * A pure function from causes to the next steps of a repair. It plans one stage, since each changes what is known.
 * Stages that lose nothing come first, and a node's data is given up only for a cause that proves it unusable.
 */
record RepairPlanner(Evidence evidence, List<Finding> findings) {

    List<RepairStep> plan() {
        if (findings.stream().allMatch(it -> it.cause() == Cause.SLOW_DISK)) {
            return List.of();
        }
        if (evidence.conditions().isIncident()) {
            return freeAddresses();
        }
        List<Supplier<List<RepairStep>>> stages = List.of(
                this::finishRestore,
                this::freeAddresses,
                this::endInterference,
                this::restartAfterRestore,
                this::repairNodes,
                new RecoveryPlanner(evidence, unusableNodes())::plan,
                this::repairMembers,
                this::clearAlarms,
                this::investigate,
                this::finish);
        for (var stage : stages) {
            var steps = stage.get();
            if (!steps.isEmpty()) {
                return steps;
            }
        }
        return List.of();
    }

    private List<RepairStep> finishRestore() {
        var arguments = evidence.interruptedRestore();
        if (arguments.filter(List::isEmpty).isPresent()) {
            return List.of(RepairStep.manual(Action.RESTORE, "repeat `labctl restart` with its --from or --empty"));
        }
        return arguments.stream()
                .map(it -> RepairStep.run(Action.RESTORE, "restart")
                        .withArguments(it)
                        .withRemark("to finish it, unless it is still running"))
                .toList();
    }

    private List<RepairStep> freeAddresses() {
        var nodes = nodesWith(Cause.ADDRESS_TAKEN);
        if (nodes.isEmpty()) {
            return List.of();
        }
        var instruction = evidence.of(nodes.getFirst())
                .network()
                .taken()
                .map(it -> it.what() + ": " + (it.fix().isEmpty() ? "free it" : it.fix()))
                .orElse("free the address that %s needs (`ss -ltnp` shows who has it)"
                        .formatted(nodes.getFirst().name()));
        return List.of(RepairStep.manual(Action.REPAIR_HOST, instruction), RepairStep.run(Action.START, "up"));
    }

    /** What the lab does on purpose may explain all the rest. */
    private List<RepairStep> endInterference() {
        if (evidence.conditions().isSlowed()) {
            return List.of(RepairStep.run(Action.RESUME, "time", "normal").withRemark("or wait, since time is slowed"));
        }
        if (evidence.conditions().canHeal()) {
            return List.of(heal());
        }
        var paused = nodesWith(Cause.PAUSED);
        if (!paused.isEmpty()) {
            return List.of(RepairStep.run(Action.RESUME, "resume").on(paused));
        }
        if (!with(Cause.UNPROVISIONED, Cause.MACHINE_LOST).isEmpty()) {
            return List.of(RepairStep.run(Action.START, "up"));
        }
        var running = evidence.status().reports().stream()
                .filter(it -> it.process().isPresent())
                .map(NodeReport::node)
                .toList();
        return with(Cause.RELAY_DOWN).isEmpty()
                ? List.of()
                : List.of(start(Stream.concat(running.stream(), nodesWith(Cause.STOPPED).stream())
                        .toList()));
    }

    /** A restored member whose log is too short for its leader can catch up once that leader has restarted. */
    private List<RepairStep> restartAfterRestore() {
        if (with(Cause.MACHINE_RESTORED).isEmpty()) {
            return List.of();
        }
        var nodes = evidence.nodes().stream()
                .map(NodeEvidence::node)
                .filter(it -> evidence.restoredMachines().contains(it)
                        || !unusableNodes().contains(it))
                .toList();
        return List.of(RepairStep.run(Action.START, "start")
                .on(nodes.size() == evidence.nodes().size() ? List.of() : nodes)
                .withRemark("to restart the daemons and set the clocks"));
    }

    private List<RepairStep> repairNodes() {
        var steps = new ArrayList<RepairStep>();
        findings.forEach(it -> NodeRemedies.find(it, evidence).ifPresent(steps::add));
        steps.addAll(renew(
                with(Cause.CERTIFICATE).stream().filter(Finding::isProblem).toList()));
        if (steps.isEmpty() && nodesWith(Cause.STOPPED).stream().anyMatch(evidence::hasRunningCopy)) {
            return replaceCopies();
        }
        // etcd's gateway dials the node's own client port, and waits up to two minutes before it tries again.
        var unreachable = nodesWith(Cause.PORT_CLOSED).stream()
                .filter(it -> evidence.status().report(it).symptom() == Symptom.NO_RESPONSE);
        var restarted = Stream.of(nodesWith(Cause.SETTING, Cause.FILE_LIMIT).stream(), unreachable, withWrongCaFile())
                .flatMap(it -> it)
                .filter(this::runs)
                .distinct()
                .toList();
        if (!restarted.isEmpty()) {
            steps.add(RepairStep.run(Action.RESTART, "restart").on(restarted));
        }
        var stopped = nodesWith(
                        Cause.STOPPED,
                        Cause.SETTING,
                        Cause.CERTIFICATE,
                        Cause.DISK_FULL,
                        Cause.DISK_ERROR,
                        Cause.OUT_OF_MEMORY,
                        Cause.FILE_LIMIT,
                        Cause.DATA_LOCKED)
                .stream()
                .filter(it -> !runs(it))
                .toList();
        if (!stopped.isEmpty()) {
            steps.add(start(stopped));
        }
        return steps;
    }

    /** etcd reads its CA file only at its start. */
    private Stream<NodeSpec> withWrongCaFile() {
        return evidence.nodes().stream()
                .map(NodeEvidence::node)
                .filter(node -> evidence.certificates().stream()
                        .anyMatch(it -> it.blocks(node) && it.defect().kind() == CertProblem.Kind.WRONG_CA_FILE));
    }

    /** A member can return only once its copy is stopped, and the leader has forgotten what the copy acknowledged. */
    private List<RepairStep> replaceCopies() {
        var unusable = unusableNodes();
        var others = evidence.nodes().stream()
                .map(NodeEvidence::node)
                .filter(it -> !unusable.contains(it))
                .toList();
        return List.of(
                RepairStep.run(Action.STOP, "stop").on(unusable),
                RepairStep.run(Action.RESTART, "restart").on(others),
                replace(unusable));
    }

    private static List<RepairStep> renew(List<Finding> certificates) {
        var names = certificates.stream().flatMap(it -> it.subjects().stream()).toList();
        if (names.contains(LabCa.SELF.name())) {
            return List.of(
                    RepairStep.manual(Action.REPAIR_HOST, "move the lab's folder certs away"),
                    RepairStep.run(Action.RENEW_CERTIFICATE, "certs", "create"),
                    RepairStep.run(Action.RENEW_CERTIFICATE, "certs", "renew"),
                    RepairStep.run(Action.RESTART, "restart"));
        }
        return names.isEmpty()
                ? List.of()
                : List.of(RepairStep.run(Action.RENEW_CERTIFICATE, "certs", "renew")
                        .withArguments(names));
    }

    /** {@code up} would also start the nodes that must not run. */
    private RepairStep start(List<NodeSpec> nodes) {
        boolean areAll = evidence.nodes().stream().allMatch(it -> runs(it.node()) || nodes.contains(it.node()));
        return areAll
                ? RepairStep.run(Action.START, "up")
                : RepairStep.run(Action.START, "start").on(nodes);
    }

    /** The cluster takes a new member only while it reaches all others, which decides the order. */
    private List<RepairStep> repairMembers() {
        var status = evidence.status();
        var steps = new ArrayList<RepairStep>();
        if (!status.hasLeader() && status.reports().stream().noneMatch(NodeReport::isCopy)) {
            return steps;
        }
        for (var finding : with(Cause.PEER_URL)) {
            steps.add(ctl(
                    Action.CHANGE_MEMBER,
                    "member",
                    "update",
                    finding.subjects().getFirst(),
                    "--peer-urls",
                    finding.subjects().getLast()));
        }
        for (var member : status.otherMembers()) {
            if (!status.runs(member)
                    && evidence.next().filter(it -> it.member().equals(member)).isEmpty()) {
                steps.add(ctl(
                                Action.CHANGE_MEMBER,
                                "member",
                                "remove",
                                member.member().hex())
                        .withRemark("unless you can start that member"));
            }
        }
        evidence.next().map(RecoveryPlanner::addNextNode).ifPresent(steps::add);
        var unusable = unusableNodes();
        for (var learner : nodesWith(Cause.LEARNER)) {
            if (!unusable.contains(learner)) {
                steps.add(RepairStep.run(Action.CHANGE_MEMBER, "add", learner.name())
                        .withRemark("to promote it"));
            }
        }
        if (!unusable.isEmpty()
                && evidence.hasQuorumWithout(unusable)
                && nodesWith(Cause.UNKNOWN).stream().allMatch(this::runs)) {
            steps.add(replace(unusable));
        }
        return steps;
    }

    private RepairStep replace(List<NodeSpec> nodes) {
        var step = RepairStep.run(Action.REPLACE, "replace")
                .on(nodes)
                .withRemark(
                        "to move %s data aside and copy the cluster's".formatted(nodes.size() == 1 ? "its" : "their")
                                + RecoveryPlanner.restoreHint(evidence.status())
                                + evidence.describeDisplacedCopies(nodes)
                                + offerRemoval());
        return nodesWith(Cause.FOREIGN_DATA, Cause.DATA_DIVERGED, Cause.REMOVED).isEmpty()
                ? step
                : step.withLoss(Loss.UNSHARED_KEYS);
    }

    /** The user may have removed the member on purpose, which a replacement would undo. */
    private String offerRemoval() {
        var names = nodesWith(Cause.REMOVED).stream().map(NodeSpec::name).collect(Collectors.joining(" "));
        return names.isEmpty() ? "" : " (or `labctl remove %s` to finish the removal)".formatted(names);
    }

    private List<RepairStep> clearAlarms() {
        var disarm = QuotaRules.disarm();
        if (!with(Cause.CORRUPT_ALARM).isEmpty()) {
            return List.of(
                    evidence.shows(Fact.HASHES_AGREE)
                            ? disarm.withRemark("since all members have the same hash")
                            : RepairStep.run(Action.INVESTIGATE, "ctl", "endpoint", "hashkv")
                                    .withRemark("to find the member that differs, which labctl could not"));
        }
        if (!with(Cause.STALE_ALARM).isEmpty()) {
            return List.of(disarm.withRemark("since every database has room"));
        }
        var full = nodesWith(Cause.QUOTA);
        return full.isEmpty() ? List.of() : QuotaRules.freeSpace(evidence, full);
    }

    private List<RepairStep> investigate() {
        if (findings.stream().noneMatch(it -> it.isProblem() && it.cause() != Cause.MEMBER_NAME)) {
            return List.of();
        }
        var unknown = nodesWith(Cause.UNKNOWN);
        var logs = RepairStep.run(Action.INVESTIGATE, "logs").on(unknown).withRemark("to look for the cause");
        var stopped = unknown.stream().filter(it -> !runs(it)).toList();
        return stopped.isEmpty()
                ? List.of(logs)
                : List.of(
                        logs, RepairStep.run(Action.START, "start").on(stopped).withRemark("once you have removed it"));
    }

    /** The steps for what does not keep the cluster from working. */
    private List<RepairStep> finish() {
        var steps = new ArrayList<>(renew(with(Cause.CERTIFICATE)));
        for (var node : nodesWith(Cause.MEMBER_NAME)) {
            if (!evidence.of(node).editsOf(List.of("ETCD_NAME")).isEmpty()) {
                steps.add(NodeRemedies.reset(node.name(), List.of("name")));
            }
            steps.add(RepairStep.run(Action.RESTART, "restart", node.name())
                    .withRemark("so that it publishes its own name again"));
        }
        if (!with(Cause.FAULT).isEmpty()) {
            steps.add(heal());
        }
        return steps;
    }

    private static RepairStep heal() {
        return RepairStep.run(Action.HEAL, "fault", "heal", "--all");
    }

    /** A client command, which must name the leader if another node could answer wrongly or not at all. */
    private RepairStep ctl(Action action, String... args) {
        var status = evidence.status();
        boolean isSafe = status.split().isEmpty()
                && status.reports().stream()
                        .noneMatch(it -> it.process().isPresent() && (it.isCutOff() || !it.knowsALeader()))
                && status.members().stream().noneMatch(it -> !it.isVoter() && status.runs(it));
        var step = RepairStep.run(action, "ctl");
        if (!isSafe && status.leader().isPresent()) {
            step = step.withArguments(List.of(
                    "--endpoints",
                    evidence.of(status.leader().get().node()).network().endpoint()));
        }
        return step.withArguments(List.of(args));
    }

    private boolean runs(NodeSpec node) {
        return evidence.status().report(node).process().isPresent();
    }

    private List<NodeSpec> unusableNodes() {
        return findings.stream()
                .filter(it -> it.cause().provesDataUnusable())
                .flatMap(it -> it.node().stream())
                .toList();
    }

    private List<Finding> with(Cause... causes) {
        return findings.stream()
                .filter(it -> List.of(causes).contains(it.cause()))
                .toList();
    }

    private List<NodeSpec> nodesWith(Cause... causes) {
        return with(causes).stream().flatMap(it -> it.node().stream()).toList();
    }
}
