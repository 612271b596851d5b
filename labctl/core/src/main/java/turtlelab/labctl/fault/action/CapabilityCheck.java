package turtlelab.labctl.fault.action;

import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;

/** A check that a lab's driver has the capability that a fault needs. */
final class CapabilityCheck {

    private CapabilityCheck() {}

    /** labctl signals only what it has started, and must not report a fault that had no effect. */
    static void requireSignallable(LiveLab lab, NodeSpec node) {
        if (lab.hasLocalFiles(node)
                && EndpointOwner.of(lab, node) instanceof EndpointOwner.StartedByHand(var process)) {
            throw LabException.refused(
                    "%s was started by hand: signal its process, %d, yourself".formatted(node.name(), process.pid()));
        }
    }

    static void requireStartedByLab(LiveLab lab, NodeSpec node, String verb) {
        if (lab.hasLocalFiles(node)
                && EndpointOwner.of(lab, node) instanceof EndpointOwner.StartedByHand(var process)) {
            throw LabException.refused(("%s was started by hand, so labctl does not %s it:"
                            + " end its process, %d, and run `labctl start`")
                    .formatted(node.name(), verb, process.pid()));
        }
    }

    static void require(LiveLab lab, DriverCapability capability) {
        var driver = lab.driver();
        if (!driver.capabilities().contains(capability)) {
            throw LabException.refused(
                    "the driver '%s' cannot do this (it can: %s)".formatted(driver.name(), driver.capabilities()));
        }
    }
}
