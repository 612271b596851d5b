package turtlelab.labctl.lab.diagnosis;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.NodePath;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabCertificates;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeData;
import turtlelab.labctl.lab.NodeNumbering;
import turtlelab.labctl.lab.NodeUrls;
import turtlelab.labctl.lab.RecoveryRecord;
import turtlelab.labctl.lab.SettingEdit;
import turtlelab.labctl.lab.SharedLoopback;
import turtlelab.labctl.lab.SignalRecord;
import turtlelab.labctl.lab.diagnosis.Evidence.Fact;
import turtlelab.labctl.lab.preflight.AddressCheck;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.ConsistentIndexProbe;
import turtlelab.labctl.lab.status.ExitError;
import turtlelab.labctl.lab.status.HashComparison;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.LostCommitProbe;
import turtlelab.labctl.lab.status.NodeLogProbe;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.lab.status.PortProbe;
import turtlelab.labctl.lab.status.Symptom;

/** A collector of what a snapshot does not show. It changes nothing in the lab, and writes nothing to the Raft log. */
record EvidenceCollector(LiveLab lab, LabConditions conditions) {

    private static final List<String> METRICS = Stream.concat(
                    Stream.of(FsyncHistogram.METRIC), DatabaseUsage.METRICS.stream())
            .toList();

    Evidence collect(LabStatus snapshot) throws InterruptedException {
        var hashes =
                conditions.isSlowed() ? new HashComparison(Map.of()) : new ClusterProbe(lab).compareHashes(snapshot);
        var status = hashes.applyTo(new ConsistentIndexProbe(lab).check(new LostCommitProbe(lab).check(snapshot)));
        var nodes = InParallel.map(
                status.reports(),
                it -> it.hasLostMachine() || it.symptom() == Symptom.UNPROVISIONED
                        ? ofAbsent(it.node())
                        : collect(it, status));
        boolean mayRestore = !status.voters().hasQuorum()
                && !conditions.interferes()
                && nodes.stream().noneMatch(it -> awaitsStart(it, status));
        var disputed = status.reports().stream()
                .filter(it -> it.symptom() == Symptom.DISPUTED)
                .map(NodeReport::node)
                .toList();
        var recovery = new RecoveryRecord(lab.folder());
        return new Evidence(
                status,
                InParallel.map(nodes, it -> needsDatabase(it, status, mayRestore) ? withContents(it, mayRestore) : it),
                inspectCertificates(status),
                conditions,
                collectFacts(status, hashes),
                new ClusterRecord(lab).findDiverged(status),
                recovery.isUnfinished() ? Optional.of(recovery.readArguments()) : Optional.empty(),
                lab.spec().nodes().stream().filter(lab.driver()::isRestored).toList(),
                KeyComparison.fetch(lab, disputed, hashes),
                findNextNode(status));
    }

    private Set<Fact> collectFacts(LabStatus status, HashComparison hashes) {
        var facts = EnumSet.noneOf(Fact.class);
        if (status.hasRunningNode() && lab.faultDaemon().hasDied()) {
            facts.add(Fact.RELAY_DOWN);
        }
        if (hashes.showsAgreement(status)) {
            facts.add(Fact.HASHES_AGREE);
        }
        if (new ClusterRecord(lab).isNewMinority(status)) {
            facts.add(Fact.NEW_MINORITY);
        }
        if (new ClusterRecord(lab).hasRun()) {
            facts.add(Fact.HAS_RUN);
        }
        return facts;
    }

    private static NodeEvidence ofAbsent(NodeSpec node) {
        return new NodeEvidence(
                node,
                List.of(),
                Optional.empty(),
                new NodeEvidence.Network("", new NodeUrls("", ""), List.of(), false, Optional.empty()),
                new NodeEvidence.Data(
                        "", false, new DatabaseState.Unchecked(), Optional.empty(), Optional.empty(), false, false),
                NodeEvidence.Log.UNREAD,
                Duration.ZERO,
                Optional.empty());
    }

    private NodeEvidence collect(NodeReport report, LabStatus status) {
        var node = report.node();
        var edits = lab.settings(node).readEffectiveEdits();
        boolean runs = report.process().isPresent();
        var placement = runs ? lab.placement(node) : lab.settings(node).readPlacement();
        var data = new NodeData(lab, node, placement.data(), placement.wal());
        var failure = runs ? Optional.<ExitError>empty() : findFailure(data, edits);
        boolean hasWal = data.hasWal();
        // The check binds the ports, and so is left out where it could only disturb a start.
        boolean checksAddresses = !runs && (report.isDisplaced() || failure.isPresent() || !edits.isEmpty());
        var network = new NodeEvidence.Network(
                lab.endpoint(node),
                lab.urls(node),
                conditions.interferes() ? List.of() : findClosedPorts(report, status, failure.isPresent() || !hasWal),
                !conditions.interferes() && runs && lab.process(node).isPresent(),
                checksAddresses ? findTakenAddress(node) : Optional.empty());
        var metrics = report.status()
                .flatMap(_ -> lab.client(node).metrics(METRICS).toOptional())
                .orElse("");
        return new NodeEvidence(
                node,
                edits,
                failure,
                network,
                new NodeEvidence.Data(
                        data.wal().toString(),
                        hasWal,
                        new DatabaseState.Unchecked(),
                        findLeftBehind(data),
                        runs ? Optional.empty() : data.findInaccessible(),
                        false,
                        data.wouldDisplaceOldCopy()),
                report.isHealthy() ? NodeEvidence.Log.UNREAD : readLog(node),
                FsyncHistogram.findExceededBound(metrics),
                DatabaseUsage.parse(metrics, lab.spec().engine()));
    }

    private NodeEvidence.Log readLog(NodeSpec node) {
        var log = new NodeLogProbe(lab, node);
        return new NodeEvidence.Log(
                log.readLastRun(),
                log.findFile().map(NodePath::toString),
                new SignalRecord(lab.folder(), node).isLeftRunning());
    }

    /** The ports of a stopped node are bound for this, so only if it may need a replacement and is not just joining. */
    private List<String> findClosedPorts(NodeReport report, LabStatus status, boolean isBroken) {
        var ports = new PortProbe(lab, report.node());
        if (report.process().isPresent()) {
            return lab.process(report.node()).isPresent() ? ports.findClosed() : List.of();
        }
        boolean isJoining = status.member(report.node())
                        .filter(it -> !it.member().started())
                        .isPresent()
                && !report.hasFailed();
        return (isBroken || report.symptom() == Symptom.REMOVED) && !isJoining ? ports.findBlocked() : List.of();
    }

    /** An error in the log says nothing about files that the user has changed since. */
    private Optional<ExitError> findFailure(NodeData data, List<SettingEdit> edits) {
        var node = data.node();
        var rejection =
                edits.isEmpty() ? Optional.<String>empty() : lab.engine().findRejection(node);
        if (rejection.isPresent()) {
            return Optional.of(new ExitError(ExitError.Kind.NOT_STARTED, rejection.get()));
        }
        var log = new NodeLogProbe(lab, node);
        var logged = log.readExitError();
        if (logged.isPresent() && !data.hasChangedSinceLastRun(log.findFile())) {
            return logged;
        }
        return !edits.isEmpty() && lab.settings(node).hasFailedToStart()
                ? Optional.of(new ExitError(ExitError.Kind.NOT_STARTED, "it has exited without logging an error"))
                : Optional.empty();
    }

    private Optional<Diagnostic> findTakenAddress(NodeSpec node) {
        return new AddressCheck(lab)
                .findings(List.of(node)).stream().filter(Diagnostic::isProblem).findFirst();
    }

    private Optional<DatabaseState> findLeftBehind(NodeData data) {
        var planned = data.in(lab.driver().location(data.node()).data());
        return !planned.equals(data) && planned.hasWal() ? Optional.of(DatabaseReader.read(planned)) : Optional.empty();
    }

    private static boolean awaitsStart(NodeEvidence node, LabStatus status) {
        return switch (status.report(node.node()).symptom()) {
            case PAUSED, MACHINE_LOST, UNPROVISIONED, DISPLACED -> true;
            case STOPPED, EXITED -> node.failure().isEmpty() && node.data().hasWal();
            default -> false;
        };
    }

    /** Reading a database takes seconds, so it is done only where a decision depends on it. */
    private static boolean needsDatabase(NodeEvidence node, LabStatus status, boolean mayRestore) {
        boolean hasRevision = status.report(node.node())
                .status()
                .filter(it -> it.revision() > 0)
                .isPresent();
        boolean isUnexplained =
                node.failure().filter(it -> it.kind() == ExitError.Kind.OTHER).isPresent();
        return !hasRevision
                && (mayRestore || isUnexplained || node.data().leftBehind().isPresent());
    }

    /** The WAL is read only if the database is what keeps the node from starting, and the quorum depends on it. */
    private NodeEvidence withContents(NodeEvidence node, boolean mayRestore) {
        var data = NodeData.of(lab, node.node());
        var database = DatabaseReader.read(data);
        boolean lacksDatabase = database instanceof DatabaseState.Absent
                || database instanceof DatabaseState.Unreadable
                || node.failure().filter(ExitError::isOfDatabase).isPresent();
        boolean canReplayWal = mayRestore
                && lacksDatabase
                && lab.spec().engine() == Engine.ETCD
                && EtcdWalReader.findGap(data).isEmpty();
        return node.with(node.data().withContents(database, canReplayWal));
    }

    private List<Evidence.Certificate> inspectCertificates(LabStatus status) {
        boolean canRead =
                status.reports().stream().noneMatch(it -> it.hasLostMachine() || it.symptom() == Symptom.UNPROVISIONED);
        if (!lab.spec().tls() || !lab.authority().exists() || !canRead) {
            return List.of();
        }
        return new LabCertificates(lab)
                .inspect().stream()
                        .map(it -> new Evidence.Certificate(it.subject(), it.defect(), it.daysLeft()))
                        .toList();
    }

    private Optional<Evidence.NextNode> findNextNode(LabStatus status) {
        if (status.otherMembers().isEmpty()) {
            return Optional.empty();
        }
        var next = SharedLoopback.ofThisMachine()
                .place(lab.spec(), NodeNumbering.nextUnused(lab.spec().nodes()));
        return status.otherMembers().stream()
                .filter(it -> it.member().isUnstartedAt(List.of(lab.urls(next).peer())))
                .findFirst()
                .map(it -> new Evidence.NextNode(next.name(), it));
    }
}
