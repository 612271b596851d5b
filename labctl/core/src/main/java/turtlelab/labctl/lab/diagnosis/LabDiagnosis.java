package turtlelab.labctl.lab.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.diagnosis.Evidence.Fact;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.status.LabStatus;

/**
 * What is wrong with a lab, and what to do about it.
 *
 * @param plan the next steps, to be taken in their order; empty if there is nothing to do
 * @param checks the checks beyond the snapshot that have passed, or could not be made
 * @param status the snapshot as the further evidence has corrected it, such as by the members' hashes
 */
public record LabDiagnosis(
        List<Finding> findings, List<RepairStep> plan, List<Diagnostic> checks, Optional<LabStatus> status) {
    public static final LabDiagnosis NONE = new LabDiagnosis(List.of(), List.of(), List.of(), Optional.empty());

    /** Gathers the evidence that the snapshot lacks, and diagnoses the lab. */
    public static LabDiagnosis of(LiveLab lab, LabStatus status, LabConditions conditions) {
        try {
            return of(new EvidenceCollector(lab, conditions).collect(status));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabException(LabException.Kind.UNAVAILABLE, "the diagnosis was interrupted", e);
        }
    }

    /** Diagnoses a lab as if it had no injected fault. */
    public static LabDiagnosis of(LiveLab lab, LabStatus status) {
        return of(lab, status, LabConditions.NONE);
    }

    static LabDiagnosis of(Evidence evidence) {
        var findings = CauseFinder.find(evidence);
        var checks = new ArrayList<Diagnostic>();
        if (!evidence.certificates().isEmpty() && findings.stream().noneMatch(it -> it.cause() == Cause.CERTIFICATE)) {
            checks.add(Diagnostic.ok("all %d certificates are valid, and the nodes have the right keys and CA files"
                    .formatted(evidence.certificates().size())));
        }
        if (evidence.shows(Fact.HASHES_AGREE) && evidence.status().members().size() > 1) {
            checks.add(Diagnostic.ok("all members have the same hash of their keys"));
        } else if (!evidence.shows(Fact.HASHES_AGREE) && evidence.status().isHealthy()) {
            checks.add(Diagnostic.note("the keys were not compared, since not all members gave a comparable hash", ""));
        }
        return new LabDiagnosis(
                findings, new RepairPlanner(evidence, findings).plan(), checks, Optional.of(evidence.status()));
    }

    /** Throws a {@link LabException} with cause and repair if the nodes do not form one cluster. */
    public static void requireOneCluster(LiveLab lab, LabStatus status) {
        if (status.split().isPresent()) {
            throw LabException.unhealthy(of(lab, status).explain("the nodes do not form one cluster"));
        }
    }

    /** The plan as one line; may be empty. */
    public String fix() {
        return plan.stream().map(RepairStep::describe).collect(Collectors.joining("; then "));
    }

    /** The text of an error: this headline, the findings and the fix. A disk that was once slow explains no error. */
    public String explain(String headline) {
        var shown =
                findings.stream().filter(it -> it.cause() != Cause.SLOW_DISK).toList();
        var lines = new ArrayList<>(List.of(headline + (shown.isEmpty() ? "" : ":")));
        shown.forEach(it -> it.describeInFull().forEach(line -> lines.add("  " + line)));
        if (!plan.isEmpty()) {
            lines.add("fix: " + fix());
        }
        return String.join(System.lineSeparator(), lines);
    }
}
