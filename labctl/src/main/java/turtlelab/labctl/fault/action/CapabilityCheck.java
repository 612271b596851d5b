package turtlelab.labctl.fault.action;

import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;

/** A check that a lab's driver has the capability that a fault needs. */
final class CapabilityCheck {

    private CapabilityCheck() {}

    static void require(LiveLab lab, DriverCapability capability) {
        var driver = lab.driver();
        if (!driver.capabilities().contains(capability)) {
            throw LabException.refused(
                    "the driver '%s' cannot do this (it can: %s)".formatted(driver.name(), driver.capabilities()));
        }
    }
}
