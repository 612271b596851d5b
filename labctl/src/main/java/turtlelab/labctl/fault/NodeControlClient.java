package turtlelab.labctl.fault;

import java.io.IOException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.CommandFailed;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.hardship.LabSocket;
import turtlelab.labctl.lab.LiveLab;

/** A client of a turtled's lab control socket, on this host or on the node's machine. */
public record NodeControlClient(LiveLab lab, NodeSpec node) {
    /** Returns when the node has carried out the request; throws {@link LabFailure} otherwise. */
    public void send(String request) {
        var data = lab.driver().place(node).data();
        try {
            if (lab.keepsFilesHere(node)) {
                new LabSocket(data).tell(request);
            } else {
                lab.driver()
                        .shell(node)
                        .expect(Command.of("turtled", "lab-switch", data.toString(), request));
            }
        } catch (IOException | CommandFailed e) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "the lab control socket failed (%s): run `labctl restart %s`, after upgrading its turtled if that is older than labctl"
                            .formatted(e.getMessage(), node.name()),
                    e);
        }
    }
}
