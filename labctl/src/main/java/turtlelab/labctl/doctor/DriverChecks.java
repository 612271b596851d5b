package turtlelab.labctl.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.Diagnostic;

/** Doctor checks that the driver's prerequisites are met and its network is free. */
record DriverChecks(LiveLab lab, Map<String, String> environment) {

    List<Diagnostic> findings() {
        var driver = lab.spec().driver();
        if (driver.equals(LocalDriver.NAME)) {
            return List.of();
        }
        var findings = new ArrayList<Diagnostic>();
        findings.add(Drivers.unmetRequirement(driver, environment)
                .map(lacking -> split(driver, lacking))
                .orElseGet(() -> Diagnostic.ok("driver " + driver + ": its programs are installed")));
        if (!driver.equals(VagrantDriver.NAME) // VmChecks knows the provider's own interfaces
                && lab.folder().recorded().isEmpty()
                && !lab.driver().hasExternalNodes()) {
            findings.add(network());
        }
        return findings;
    }

    /** Drivers report in the form "problem: fix". */
    private static Diagnostic split(String driver, String lacking) {
        int colon = lacking.lastIndexOf(": ");
        return colon < 0
                ? Diagnostic.problem("driver %s: %s".formatted(driver, lacking), "--driver local")
                : Diagnostic.problem(
                        "driver %s: %s".formatted(driver, lacking.substring(0, colon)), lacking.substring(colon + 2));
    }

    private Diagnostic network() {
        var first = lab.spec().nodes().getFirst().vm();
        var prefix = first.substring(0, first.lastIndexOf('.') + 1);
        var what = "network %s0/24".formatted(prefix);
        return HostAddress.list().stream()
                .filter(it -> it.address().startsWith(prefix))
                .findFirst()
                .map(HostAddress::link)
                .map(link -> Diagnostic.problem(
                        "%s: already in use by interface %s".formatted(what, link),
                        "take down the lab that has it, or choose other vm addresses in lab.yaml"))
                .orElseGet(() -> Diagnostic.ok(what + " is free"));
    }
}
