package turtlelab.labctl.fault.action;

import java.io.IOException;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.LiveLab;

/** A client of a turtled's lab control socket, on this host or on the node's machine. */
public record NodeControlClient(LiveLab lab, NodeSpec node) {
    /** Returns when the node has carried out the request; throws {@link LabException} otherwise. */
    public void send(String request) {
        var data = lab.placement(node).data();
        try {
            if (lab.hasLocalFiles(node)) {
                new LabSocket(data.onHost()).send(request);
            } else {
                lab.driver().shell(node).expect(ShellCommand.of("turtled", "lab-switch", data.toString(), request));
            }
        } catch (IOException | CommandFailedException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    ("the lab control socket failed (%s): run `labctl restart %s`,"
                                    + " after upgrading its turtled if that is older than labctl")
                            .formatted(e.getMessage(), node.name()),
                    e);
        }
    }
}
