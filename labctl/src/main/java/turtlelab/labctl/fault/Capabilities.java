package turtlelab.labctl.fault;

import turtlelab.drivers.api.Capability;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.lab.LiveLab;

/**
 * A check that a lab's driver has the capability that a fault needs.
 */
final class Capabilities {

    private Capabilities() {}

    static void require(LiveLab lab, Capability capability) {
        var driver = lab.driver();
        if (!driver.capabilities().contains(capability)) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED,
                    "the driver '%s' cannot do this (it can: %s)"
                            .formatted(driver.name(), driver.capabilities()));
        }
    }
}
