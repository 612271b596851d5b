package turtlelab.labctl.doctor;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.Diagnostic;

/** A runner of all read-only checks of a lab and its machine. */
public record Doctor(LiveLab lab, Map<String, String> environment) {

    /** Returns the findings in the order of the checks. */
    public List<Diagnostic> examine() {
        var findings = new ArrayList<Diagnostic>();
        findings.addAll(new MachineChecks(lab).findings());
        findings.addAll(new ProgramChecks(lab).findings());
        findings.addAll(new DriverChecks(lab, environment).findings());
        boolean arm = "aarch64".equals(System.getProperty("os.arch"));
        findings.addAll(
                new VmChecks(lab, environment, Path.of("/"), HostAddress.list(), arm).findings());
        findings.addAll(new CertificateChecks(lab).findings());
        findings.addAll(new NodeChecks(lab).findings());
        findings.addAll(new DnsChecks(lab).findings());
        return findings;
    }
}
