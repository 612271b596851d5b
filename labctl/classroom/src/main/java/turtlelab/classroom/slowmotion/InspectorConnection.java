package turtlelab.classroom.slowmotion;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.common.labcontrol.ControlConnection;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;

/** A connection on which one turtled reports its Raft state. Not thread-safe. */
interface InspectorConnection extends Closeable {

    static InspectorConnection open(LiveLab lab, NodeSpec node) throws IOException {
        var data = lab.placement(node).data();
        return lab.driver() instanceof MachineDriver machines
                ? new SshInspectorConnection(machines.shell(node), data)
                : new Local(new LabSocket(data.onHost()).connect());
    }

    /** Whether the node has a Raft inspector that is reachable from here. */
    static boolean isAvailable(LiveLab lab, NodeSpec node) {
        return lab.spec().engine() == Engine.TURTLED
                && (lab.hasLocalFiles(node) || lab.driver() instanceof MachineDriver);
    }

    /** Sends one of the requests defined by {@link RaftStatusReport}. */
    void send(String request) throws IOException;

    /** Reads the response; after a {@link SocketTimeoutException} it may still arrive. */
    RaftStatusReport receive(Duration timeout) throws IOException;

    /** A connection to a socket on this host. */
    record Local(ControlConnection node) implements InspectorConnection {
        @Override
        public void send(String request) throws IOException {
            node.send(request);
        }

        @Override
        public RaftStatusReport receive(Duration timeout) throws IOException {
            return node.receive(RaftStatusReport.class, timeout);
        }

        @Override
        public void close() throws IOException {
            node.close();
        }
    }
}
