package turtlelab.labctl.doctor;

import java.util.List;
import turtlelab.labctl.cert.Authority;
import turtlelab.labctl.cert.Inspection;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.Certify;
import turtlelab.labctl.lab.room.Finding;

/**
 * Doctor checks that the certificates of a TLS lab are valid and not about to expire.
 */
record CertificateChecks(LiveLab lab) {
    private static final int SOON_DAYS = 14;

    List<Finding> findings() {
        if (!lab.lab().tls() || !lab.authority().exists()) {
            return List.of();
        }
        var all = new Certify(lab).inspect();
        var found =
                all.stream()
                        .filter(it -> !it.flaw().isEmpty() || it.daysLeft() <= SOON_DAYS)
                        .map(CertificateChecks::finding)
                        .toList();
        return found.isEmpty()
                ? List.of(Finding.ok("all %d certificates are valid".formatted(all.size())))
                : found;
    }

    private static Finding finding(Inspection it) {
        var name = it.bearer().name();
        var cure =
                it.bearer().equals(Authority.SELF)
                        ? "labctl down, then labctl up --tls"
                        : "labctl certs renew " + name;
        if (it.flaw().isEmpty()) {
            return Finding.note(
                    "the certificate %s expires within %d days".formatted(name, it.daysLeft()),
                    cure);
        }
        var what = "the certificate %s is %s".formatted(name, it.flaw());
        boolean isMeant = it.flaw().equals(Inspection.REVOKED) && it.bearer().hosts().isEmpty();
        return isMeant ? Finding.note(what, cure) : Finding.problem(what, cure);
    }
}
