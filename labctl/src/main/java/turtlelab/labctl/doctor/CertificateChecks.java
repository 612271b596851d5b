package turtlelab.labctl.doctor;

import java.util.List;
import turtlelab.labctl.cert.CertStatus;
import turtlelab.labctl.cert.LabCa;
import turtlelab.labctl.lab.LabCertificates;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.Diagnostic;

/** Doctor checks that the certificates of a TLS lab are valid and not about to expire. */
record CertificateChecks(LiveLab lab) {
    private static final int EXPIRY_WARNING_DAYS = 14;

    List<Diagnostic> findings() {
        if (!lab.spec().tls() || !lab.authority().exists()) {
            return List.of();
        }
        var all = new LabCertificates(lab).inspect();
        var found = all.stream()
                .filter(it -> !it.defect().isEmpty() || it.daysLeft() <= EXPIRY_WARNING_DAYS)
                .map(CertificateChecks::finding)
                .toList();
        return found.isEmpty() ? List.of(Diagnostic.ok("all %d certificates are valid".formatted(all.size()))) : found;
    }

    private static Diagnostic finding(CertStatus it) {
        var name = it.subject().name();
        var fix = it.subject().equals(LabCa.SELF) ? "labctl down, then labctl up --tls" : "labctl certs renew " + name;
        if (it.defect().isEmpty()) {
            return Diagnostic.note("the certificate %s expires within %d days".formatted(name, it.daysLeft()), fix);
        }
        var what = "the certificate %s is %s".formatted(name, it.defect());
        boolean isIntended =
                it.defect().equals(CertStatus.REVOKED) && it.subject().hosts().isEmpty();
        return isIntended ? Diagnostic.note(what, fix) : Diagnostic.problem(what, fix);
    }
}
