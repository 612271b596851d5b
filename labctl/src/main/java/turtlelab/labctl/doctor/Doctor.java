package turtlelab.labctl.doctor;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.Diagnostic;

/** A runner of all read-only checks of a lab and its machine. */
public record Doctor(LiveLab lab, Map<String, String> environment) {

    /** Returns the findings in the order of the checks. */
    public List<Diagnostic> examine() {
        return checks().stream().flatMap(check -> check.get().stream()).toList();
    }

    /** The groups of checks, for a caller that goes on after one has thrown. */
    public List<Supplier<List<Diagnostic>>> checks() {
        boolean arm = "aarch64".equals(System.getProperty("os.arch"));
        return List.of(
                new MachineChecks(lab)::findings,
                new ProgramChecks(lab)::findings,
                new DriverChecks(lab, environment)::findings,
                new VmChecks(lab, environment, Path.of("/"), HostAddress.list(), arm)::findings,
                new NodeChecks(lab)::findings,
                new DnsChecks(lab)::findings);
    }

    /** The findings as lines. A fix that consecutive findings share is printed once, after the last. */
    public static List<String> format(List<Diagnostic> findings) {
        var lines = new ArrayList<String>();
        for (int i = 0; i < findings.size(); i++) {
            var finding = findings.get(i);
            lines.add("%-8s %s".formatted(finding.level(), finding.what()));
            finding.details().forEach(it -> lines.add("           " + it));
            boolean sharesFix =
                    i + 1 < findings.size() && findings.get(i + 1).fix().equals(finding.fix());
            if (!sharesFix && !finding.fix().isEmpty()) {
                lines.add("         fix: " + finding.fix());
            }
        }
        return lines;
    }
}
