package turtlelab.labctl.lab.diagnosis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cert.CertProblem;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.lab.diagnosis.Evidence.Fact;
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.lab.status.NodeReport;

/** A pure function from evidence to causes. Every node that is not healthy gets one, if only {@link Cause#UNKNOWN}. */
final class CauseFinder {
    private static final int EXPIRY_WARNING_DAYS = 14;

    /** etcd's FAQ asks for a 99th percentile below 10 ms. This is the next bound of the histogram. */
    private static final Duration SLOW_FSYNC = Duration.ofMillis(16);

    private CauseFinder() {}

    static List<Finding> find(Evidence evidence) {
        var status = evidence.status();
        if (evidence.interruptedRestore().isPresent()) { // until it is finished, no node's data means anything
            return List.of(Finding.of(Cause.RESTORE_INTERRUPTED, "a restore has not given all nodes their new data")
                    .about(evidence.interruptedRestore().get()));
        }
        var findings = new ArrayList<>(examineNodes(evidence));
        if (!evidence.differences().isEmpty()) {
            findings.add(Finding.of(Cause.DATA_DIVERGED, "a comparison of the members' keys shows:")
                    .withDetails(evidence.differences()));
        }
        // A certificate is checked against the node's address, which may itself be the mistake.
        var misplaced = findings.stream()
                .filter(it -> it.cause() == Cause.SETTING && it.subjects().contains("listen-client-urls"))
                .flatMap(it -> it.node().stream())
                .toList();
        for (var certificate : evidence.certificates()) {
            if (misplaced.stream().noneMatch(it -> certificate.subject().matches(it.name()))) {
                examineCertificate(certificate).ifPresent(findings::add);
            }
        }
        status.split().ifPresent(it -> findings.add(Finding.of(Cause.FOREIGN_DATA, it.cause())));
        status.members().forEach(it -> examineMember(it, evidence).ifPresent(findings::add));
        if (evidence.divergedReplacement().isPresent()) {
            findings.add(Finding.of(
                    Cause.DATA_DIVERGED,
                    "a new member differs too, so the Raft log does not match the other members' databases"));
        }
        if (evidence.shows(Fact.RELAY_DOWN) && !status.isHealthy()) {
            findings.add(Finding.of(Cause.RELAY_DOWN, "the fault daemon, which relays the nodes' traffic, has died"));
        }
        if (!evidence.restoredMachines().isEmpty() && !status.isHealthy()) {
            var names = evidence.restoredMachines().stream().map(NodeSpec::name).toList();
            var text = "restored from a snapshot: %s. The daemons have not been restarted since";
            findings.add(Finding.of(Cause.MACHINE_RESTORED, text.formatted(String.join(", ", names))));
        }
        if (status.lacksQuorum()) {
            status.describeQuorum().ifPresent(it -> findings.add(Finding.of(Cause.NO_QUORUM, it)));
        }
        if (findings.isEmpty() && !status.isHealthy()) {
            findings.add(Finding.of(Cause.UNKNOWN, "no node has told a member list that fits the nodes"));
        }
        evidence.conditions()
                .faults()
                .forEach(it -> findings.add(Finding.of(Cause.FAULT, it).asNote()));
        evidence.nodes().forEach(it -> examineDisk(it).ifPresent(findings::add));
        return findings;
    }

    private static Optional<Finding> examineDisk(NodeEvidence node) {
        if (node.fsyncTime().compareTo(SLOW_FSYNC) < 0) {
            return Optional.empty();
        }
        var text = "its disk has been slow: since its start, more than 1%% of its WAL fsyncs took over %d ms,"
                + " and etcd recommends less than 10 ms (%s)";
        return Optional.of(Finding.of(
                        Cause.SLOW_DISK,
                        node.node(),
                        text.formatted(node.fsyncTime().toMillis(), FsyncHistogram.METRIC))
                .asNote());
    }

    private static List<Finding> examineNodes(Evidence evidence) {
        var status = evidence.status();
        var own = new HashMap<NodeSpec, Finding>();
        evidence.nodes()
                .forEach(
                        node -> new NodeRules(evidence, node).findOwnCause().ifPresent(it -> own.put(node.node(), it)));
        var absent = own.keySet().stream()
                .filter(it -> status.member(it)
                        .filter(member -> status.isVoting(member) || status.mayVoteThroughCopy(member))
                        .isEmpty())
                .toList();
        var findings = new ArrayList<Finding>();
        for (var node : evidence.nodes()) {
            var finding = own.get(node.node());
            if (finding != null) {
                findings.add(finding);
                if (finding.cause().provesDataUnusable()) {
                    new NodeRules(evidence, node).findClosedPort().ifPresent(findings::add);
                }
            } else if (!status.report(node.node()).isHealthy()) {
                findings.add(new NodeRules(evidence, node).explainCutOff(evidence.hasQuorumWithout(absent)));
            }
        }
        return findings;
    }

    private static Optional<Finding> examineCertificate(Evidence.Certificate certificate) {
        var subject = certificate.subject();
        boolean isValid = certificate.defect().isNone();
        if (isValid && certificate.daysLeft() > EXPIRY_WARNING_DAYS) {
            return Optional.empty();
        }
        var state = isValid
                ? "expires within %d days".formatted(certificate.daysLeft())
                : "is " + certificate.defect().phrase();
        var finding = Finding.of(Cause.CERTIFICATE, "the certificate %s %s".formatted(subject.name(), state))
                .about(List.of(subject.name()));
        boolean isOfUser = subject.hosts().isEmpty() && !subject.equals(CertSubject.CLIENT_NO_CN);
        boolean isIntended = isOfUser && certificate.defect().kind() == CertProblem.Kind.REVOKED;
        return Optional.of(isValid || isIntended ? finding.asNote() : finding);
    }

    private static Optional<Finding> examineMember(MemberReport member, Evidence evidence) {
        var status = evidence.status();
        if (member.node().isEmpty()) {
            var cause = member.member().started() ? Cause.MEMBER_DOWN : Cause.MEMBER_UNSTARTED;
            return member.problem()
                    .map(it ->
                            Finding.of(cause, it).about(List.of(member.member().hex())));
        }
        var node = member.node().get();
        if (!member.isVoter()
                && member.status().isPresent()
                && !status.report(node).isCutOff()) {
            return Optional.of(Finding.of(Cause.LEARNER, node, "a learner, which does not vote yet")
                    .asNote());
        }
        if (member.isMisnamed(status.reports().stream().map(NodeReport::node).toList())) {
            var text = "the member list calls it " + member.member().name();
            var urls = member.member().clientUrls();
            return Optional.of(
                    urls.contains(evidence.of(node).network().urls().client())
                            ? Finding.of(Cause.MEMBER_NAME, node, text).asNote()
                            : Finding.of(
                                    Cause.MEMBER_NAME,
                                    node,
                                    text + ", and sends its clients to " + String.join(",", urls)));
        }
        return Optional.empty();
    }
}
