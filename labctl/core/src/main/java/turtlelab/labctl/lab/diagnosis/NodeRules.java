package turtlelab.labctl.lab.diagnosis;

import java.util.List;
import java.util.Optional;
import turtlelab.labctl.lab.NodeConf;
import turtlelab.labctl.lab.SettingEdit;
import turtlelab.labctl.lab.diagnosis.Evidence.Fact;
import turtlelab.labctl.lab.status.ExitError;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.LoggedError;
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.lab.status.Symptom;

/**
 * The rules that name the cause of one node's symptom. Within a method, the first rule that applies wins. An edited
 * setting that can explain the symptom comes before any other cause, because undoing the edit is the safest repair.
 */
final class NodeRules {

    private static final String UNEXPLAINED_STOP =
            "labctl has not stopped it, and its log shows no shutdown and no error."
                    + " That is how a SIGKILL looks, as from the OOM killer (`journalctl -k -g oom`), or a reboot.";

    private final Evidence evidence;
    private final LabStatus status;
    private final NodeEvidence node;
    private final NodeReport report;
    private final SettingRules settings;

    NodeRules(Evidence evidence, NodeEvidence node) {
        this.evidence = evidence;
        this.node = node;
        status = evidence.status();
        report = status.report(node.node());
        settings = new SettingRules(evidence, node);
    }

    /**
     * The cause that the node's own evidence shows. Empty if it is healthy, or if the cause may lie with the others.
     */
    Optional<Finding> findOwnCause() {
        var harmful = settings.findHarmful();
        if (harmful.isPresent() && report.symptom() != Symptom.PAUSED) {
            return harmful;
        }
        return switch (report.symptom()) {
            case UNPROVISIONED -> Optional.of(note(Cause.UNPROVISIONED));
            case PAUSED -> Optional.of(note(Cause.PAUSED));
            case MACHINE_LOST -> Optional.of(problem(Cause.MACHINE_LOST));
            case DISPLACED -> Optional.of(explainTakenAddress());
            case REMOVED -> Optional.of(explainRemoval());
            case SHORT_LOG -> Optional.of(problem(Cause.DATA_DAMAGED));
            case COPY, OTHER_CLUSTER -> Optional.of(problem(Cause.FOREIGN_DATA));
            case DIVERGED, DISPUTED -> Optional.of(problem(Cause.DATA_DIVERGED));
            case STOPPED, EXITED -> Optional.of(explainStop());
            case NONE, NO_RESPONSE, NO_LEADER, READ_FAILED, FULL, CORRUPT_ALARM -> examineRunning();
        };
    }

    /** The cause for a running node that is cut off, once the other nodes' causes are known. */
    Finding explainCutOff(boolean areEnoughVotersLeft) {
        var conditions = evidence.conditions();
        if (conditions.isIncident()) {
            return problem(Cause.UNKNOWN);
        }
        if (conditions.interferes()) {
            return problem(conditions.isSlowed() ? Cause.SLOWED_TIME : Cause.FAULT);
        }
        if (evidence.shows(Fact.RELAY_DOWN)) {
            return problem(Cause.RELAY_DOWN);
        }
        if (!evidence.restoredMachines().isEmpty()) {
            return problem(Cause.MACHINE_RESTORED);
        }
        if (!areEnoughVotersLeft) {
            return problem(Cause.NO_QUORUM, report.reason() + "; too few other voters can take part");
        }
        return settings.blame(settings.suspects(), report.reason())
                .orElseGet(() -> new UnknownCause(evidence, node).ofCutOff());
    }

    private Finding explainRemoval() {
        if (evidence.shows(Fact.NEW_MINORITY) && report.process().isEmpty()) {
            return explainStopBesideNewCluster();
        }
        // A node that has changed both its name and its URL is not recognized in the member list.
        boolean mayBeListed =
                status.otherMembers().stream().anyMatch(it -> it.member().started());
        return settings.blame(mayBeListed ? node.editsOf(NodeConf.PEER_URLS) : List.of(), "no member has its peer URL")
                .orElse(problem(Cause.REMOVED).asNote());
    }

    /** A node was never removed from a cluster that was founded without it, and may have the majority's keys. */
    private Finding explainStopBesideNewCluster() {
        var finding = explainStop();
        if (finding.cause() != Cause.STOPPED) {
            return finding;
        }
        return problem(
                Cause.STOPPED,
                "it is stopped, and the running cluster was founded without it."
                        + " Replace it instead of starting it only if you want that cluster's keys");
    }

    private Finding explainTakenAddress() {
        var symptom = report.isDisplaced() ? report.reason() : "it cannot listen at its address";
        return settings.blame(settings.suspectAddresses(), symptom).orElse(problem(Cause.ADDRESS_TAKEN, symptom));
    }

    private Finding explainStop() {
        if (node.network().taken().isPresent()) {
            return explainTakenAddress();
        }
        var error = node.failure().map(it -> it.describe() + "; ").orElse("");
        var inaccessible = node.data().inaccessible();
        if (inaccessible.isPresent()) {
            var symptom = error + "this user may not read or write " + inaccessible.get();
            return settings.blame(suspectDirectories(), symptom)
                    .orElse(problem(Cause.DISK_ERROR, symptom).about(List.of(inaccessible.get())));
        }
        boolean isHostAtFault =
                node.failure().filter(it -> it.kind().isOfHost()).isPresent();
        if (!isHostAtFault && hasLostData()) {
            return problem(
                    Cause.DATA_MISSING,
                    error + "it has been a member, but there is no WAL in "
                            + node.data().wal());
        }
        return node.failure().map(this::explainFailure).orElseGet(this::explainSilentStop);
    }

    /** A fault may end a node without a signal of labctl, as by powering its machine off. */
    private Finding explainSilentStop() {
        var conditions = evidence.conditions();
        boolean isUnexplained = node.log().isLeftRunning()
                && !node.log().run().hasStop()
                && conditions.faults().isEmpty()
                && !conditions.isIncident();
        return isUnexplained ? note(Cause.STOPPED).withDetails(List.of(UNEXPLAINED_STOP)) : note(Cause.STOPPED);
    }

    /**
     * A member that has run must not start empty: it has forgotten its votes, and could help to elect an empty leader.
     */
    private boolean hasLostData() {
        if (node.data().hasWal()) {
            return false;
        }
        if (status.members().isEmpty()) {
            return evidence.shows(Fact.HAS_RUN)
                    || evidence.nodes().stream()
                            .anyMatch(it ->
                                    it.data().hasWal() || it.data().database().revision() > 1);
        }
        return status.member(node.node())
                .map(it -> !it.member().clientUrls().isEmpty())
                .orElse(true);
    }

    private Finding explainFailure(ExitError error) {
        var symptom = error.describe();
        var named = settings.blame(
                settings.suspects().stream()
                        .filter(it -> it.isNamedIn(error.message()))
                        .toList(),
                symptom);
        return switch (error.kind()) {
            case DISK_FULL -> problem(Cause.DISK_FULL, symptom);
            case OUT_OF_MEMORY -> problem(Cause.OUT_OF_MEMORY, symptom);
            case DISK_ERROR -> named.orElse(problem(Cause.DISK_ERROR, symptom));
            case DENIED -> named.orElseGet(() -> explainDenial(symptom));
            case FILE_LIMIT -> problem(Cause.FILE_LIMIT, symptom);
            case LOCKED -> explainLock(symptom);
            case ADDRESS_IN_USE ->
                settings.blame(settings.suspectsEndingIn("_URLS"), symptom)
                        .orElse(problem(Cause.ADDRESS_TAKEN, symptom));
            case VERSION -> problem(Cause.VERSION, symptom);
            case TLS -> named.orElseGet(() -> explainTlsError(symptom));
            case REMOVED -> problem(Cause.REMOVED, symptom);
            case SHORT_LOG -> explainShortLog(symptom);
            case DAMAGED_DATA ->
                settings.blame(suspectDirectories(), symptom).orElse(problem(Cause.DATA_DAMAGED, symptom));
            case OTHER, NOT_STARTED -> named.orElseGet(() -> explainOtherFailure(symptom));
        };
    }

    private List<SettingEdit> suspectDirectories() {
        return settings.suspects().stream()
                .filter(node.editsOf(NodeConf.DIRECTORIES)::contains)
                .toList();
    }

    /** An edit may have given the node the directory of another. */
    private Finding explainLock(String symptom) {
        return settings.blame(
                        node.data().leftBehind().isPresent() ? node.editsOf(NodeConf.DIRECTORIES) : List.of(), symptom)
                .orElse(problem(Cause.DATA_LOCKED, symptom));
    }

    private Finding explainDenial(String symptom) {
        return problem(hasBadCertificate() ? Cause.CERTIFICATE : Cause.DISK_ERROR, symptom);
    }

    /** The leader expects more entries than the node has. Its data is intact if a copy of it has acknowledged them. */
    private Finding explainShortLog(String symptom) {
        if (evidence.hasRunningCopy(node.node())) {
            return problem(Cause.STOPPED, symptom + "; a node on a copy of its data has answered in its place");
        }
        return problem(Cause.DATA_DAMAGED, symptom);
    }

    private Finding explainTlsError(String symptom) {
        var finding = problem(Cause.CERTIFICATE, symptom);
        if (hasBadCertificate()) {
            return finding;
        }
        // A renewal installs all of the node's TLS files again, also those that are not inspected.
        var renewed = evidence.certificates().isEmpty()
                ? List.<String>of()
                : List.of(node.node().name());
        return settings.blame(settings.suspects(), symptom).orElse(finding.about(renewed));
    }

    private Finding explainOtherFailure(String symptom) {
        if (hasBadCertificate()) {
            return problem(Cause.CERTIFICATE, symptom);
        }
        var database = node.data().database();
        if (node.data().hasWal() && database instanceof DatabaseState.Unreadable(var reason)) {
            return problem(Cause.DATA_DAMAGED, "%s; its database is unreadable: %s".formatted(symptom, reason));
        }
        return settings.blame(settings.suspects(), symptom)
                .orElseGet(() -> new UnknownCause(evidence, node).ofExit(symptom));
    }

    private Optional<Finding> examineRunning() {
        var member = status.member(node.node());
        boolean isOtherMember = report.status().isPresent()
                && member.isPresent()
                && member.get().status().isEmpty();
        if (status.isOutside(node.node()) || isOtherMember) {
            return Optional.of(problem(Cause.FOREIGN_DATA, "its data is not that of its member in the main cluster"));
        }
        var wrongUrl = member.flatMap(MemberReport::correctPeerUrl);
        if (wrongUrl.isPresent()) {
            return Optional.of(explainWrongPeerUrl(member.orElseThrow(), wrongUrl.get()));
        }
        var wrongClientUrl = settings.findWrongClientUrl();
        if (wrongClientUrl.isPresent()) {
            return wrongClientUrl;
        }
        var closed = findClosedPort();
        if (closed.isPresent()) {
            return settings.blame(settings.suspectAddresses(), closed.get().evidence())
                    .or(() -> closed);
        }
        if (report.isCutOff()) {
            return examineCutOff();
        }
        if (report.isFull()) {
            return Optional.of(new QuotaRules(evidence, node).explainAlarm());
        }
        return report.symptom() == Symptom.CORRUPT_ALARM ? Optional.of(problem(Cause.CORRUPT_ALARM)) : Optional.empty();
    }

    private Optional<Finding> examineCutOff() {
        var error = node.log().run().error().filter(LoggedError::isRecent);
        var symptom = report.reason() + error.map(it -> "; " + it.describe()).orElse("");
        var kind = error.map(LoggedError::kind).orElse(ExitError.Kind.OTHER);
        if (hasBadCertificate()) {
            return Optional.of(problem(Cause.CERTIFICATE, kind == ExitError.Kind.TLS ? symptom : report.reason()));
        }
        return switch (kind) {
            case LOCKED -> Optional.of(explainLock(symptom));
            case FILE_LIMIT -> Optional.of(problem(Cause.FILE_LIMIT, symptom));
            default -> Optional.empty();
        };
    }

    /** A closed port also keeps out the member that is to replace the node's present one. */
    Optional<Finding> findClosedPort() {
        var closed = node.network().closed();
        if (closed.isEmpty() || evidence.shows(Fact.RELAY_DOWN)) {
            return Optional.empty();
        }
        var text = report.process().isPresent()
                ? "it runs, but no connection to %s is accepted"
                : "no connection to %s is accepted, even by a listener of labctl";
        return Optional.of(problem(Cause.PORT_CLOSED, text.formatted(String.join(" or ", closed)))
                .about(closed));
    }

    /**
     * The user has begun to move the node to another peer URL. If the node's settings are complete and a quorum can
     * update the member list, the advice is to finish the move. Otherwise it is to undo the edits.
     */
    private Finding explainWrongPeerUrl(MemberReport member, String url) {
        var symptom = "the member list has the peer URL %s, but it listens at %s"
                .formatted(String.join(",", member.member().peerUrls()), url);
        boolean completesMove = settings.hasNewPeerUrl() && status.voters().hasQuorum();
        return settings.blame(completesMove ? List.of() : node.editsOf(NodeConf.PEER_URLS), symptom)
                .orElse(problem(Cause.PEER_URL, symptom)
                        .about(List.of(member.member().hex(), url)));
    }

    private boolean hasBadCertificate() {
        return evidence.certificates().stream().anyMatch(it -> it.blocks(node.node()));
    }

    /** A node that the user has stopped or paused is no problem by itself. */
    private Finding note(Cause cause) {
        return problem(cause, report.health().toString()).asNote();
    }

    private Finding problem(Cause cause) {
        return problem(cause, report.reason());
    }

    private Finding problem(Cause cause, String text) {
        return Finding.of(cause, node.node(), text);
    }
}
