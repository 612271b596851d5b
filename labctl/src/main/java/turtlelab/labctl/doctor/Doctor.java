package turtlelab.labctl.doctor;

import java.nio.file.Path;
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
                new CertificateChecks(lab)::findings,
                new NodeChecks(lab)::findings,
                new DnsChecks(lab)::findings);
    }

    /** A finding as text, with its fix on a second line. */
    public static String format(Diagnostic finding) {
        var line = "%-8s %s".formatted(finding.level(), finding.what());
        return finding.fix().isEmpty() ? line : "%s%n         fix: %s".formatted(line, finding.fix());
    }
}
