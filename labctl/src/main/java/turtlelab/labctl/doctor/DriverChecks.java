package turtlelab.labctl.doctor;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.Diagnostic;

/** Doctor checks that the driver's prerequisites are met and its network is free. */
record DriverChecks(LiveLab lab, Map<String, String> environment) {

    List<Diagnostic> findings() {
        var driver = lab.lab().driver();
        if (driver.equals(LocalDriver.NAME)) {
            return List.of();
        }
        var findings = new ArrayList<Diagnostic>();
        findings.add(
                Drivers.unmetRequirement(driver, environment)
                        .map(lacking -> split(driver, lacking))
                        .orElseGet(
                                () ->
                                        Diagnostic.ok(
                                                "driver "
                                                        + driver
                                                        + ": its programs are installed")));
        if (lab.folder().recorded().isEmpty() && !lab.driver().hasExternalNodes()) {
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
                        "driver %s: %s".formatted(driver, lacking.substring(0, colon)),
                        lacking.substring(colon + 2));
    }

    private Diagnostic network() {
        var first = lab.lab().nodes().getFirst().vm();
        var prefix = first.substring(0, first.lastIndexOf('.') + 1);
        var what = "network %s0/24".formatted(prefix);
        return interfaceOn(prefix)
                .map(
                        link ->
                                Diagnostic.problem(
                                        "%s: already in use by interface %s".formatted(what, link),
                                        "take down the lab that has it, or choose other vm"
                                                + " addresses in lab.yaml"))
                .orElseGet(() -> Diagnostic.ok(what + " is free"));
    }

    private static Optional<String> interfaceOn(String prefix) {
        try {
            return Collections.list(NetworkInterface.getNetworkInterfaces()).stream()
                    .filter(
                            link ->
                                    Collections.list(link.getInetAddresses()).stream()
                                            .anyMatch(it -> it.getHostAddress().startsWith(prefix)))
                    .map(NetworkInterface::getName)
                    .findFirst();
        } catch (SocketException _) { // then there is no network at all
            return Optional.empty();
        }
    }
}
