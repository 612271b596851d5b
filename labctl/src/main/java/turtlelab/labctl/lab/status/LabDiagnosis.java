package turtlelab.labctl.lab.status;

import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.Diagnostic;

/**
 * What a snapshot shows to be wrong, and what to do about it.
 *
 * @param findings those that need attention, none of which has a fix of its own
 * @param fix the next step of the repair, whose commands can be typed in their order; may be empty
 */
public record LabDiagnosis(List<Diagnostic> findings, String fix) {
    /** Diagnoses a lab as if it had no injected fault. */
    public static LabDiagnosis of(LiveLab lab, LabStatus status) {
        var findings = new ArrayList<Diagnostic>();
        for (var report : status.reports()) {
            if (!report.isHealthy()) {
                findings.add(ofNode(report));
            } else if (status.member(report.node()).filter(it -> !it.isVoter()).isPresent()) {
                findings.add(Diagnostic.note(report.node().name() + ": a learner, which does not vote yet", ""));
            }
        }
        status.split().ifPresent(it -> findings.add(Diagnostic.problem(it.cause(), "")));
        for (var member : status.members()) {
            member.problem().ifPresent(it -> findings.add(Diagnostic.problem(it, "")));
            if (member.isMisnamed(lab.spec().nodes())) {
                findings.add(Diagnostic.note(
                        "%s: the member list calls it %s"
                                .formatted(member.name(), member.member().name()),
                        ""));
            }
        }
        if (!status.voters().hasQuorum()) {
            status.describeQuorum().ifPresent(it -> findings.add(Diagnostic.problem(it, "")));
        }
        if (findings.isEmpty() && !status.isHealthy()) {
            findings.add(Diagnostic.problem("no node has told a member list that fits the nodes", ""));
        }
        return new LabDiagnosis(findings, findings.isEmpty() ? "" : new RepairPlanner(lab, status).nextStep());
    }

    /** Throws a {@link LabException} with cause and repair if the nodes do not form one cluster. */
    public static void requireOneCluster(LiveLab lab, LabStatus status) {
        if (status.split().isPresent()) {
            throw LabException.unhealthy(of(lab, status).explain("the nodes do not form one cluster"));
        }
    }

    /** A node that the user has stopped, paused or removed is no problem by itself. */
    private static Diagnostic ofNode(NodeReport report) {
        var what = report.node().name() + ": " + report.health();
        if (report.hasFailed() || report.isDisplaced()) {
            return Diagnostic.problem(what + ", " + report.reason(), "");
        }
        return switch (report.health()) {
            case HEALTHY, STOPPED, PAUSED, UNPROVISIONED, UNSTARTED, REMOVED -> Diagnostic.note(what, "");
            case CORRUPT -> Diagnostic.problem(what, "");
            case UNHEALTHY, UNREACHABLE -> Diagnostic.problem(what + ", " + report.reason(), "");
        };
    }

    /** The text of an error: this headline, the findings and the fix. */
    public String explain(String headline) {
        var lines = new ArrayList<>(List.of(headline + (findings.isEmpty() ? "" : ":")));
        findings.forEach(it -> lines.add("  " + it.what()));
        if (!fix.isEmpty()) {
            lines.add("fix: " + fix);
        }
        return String.join(System.lineSeparator(), lines);
    }
}
