package turtlelab.labctl.motion;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.join.hardship.Conversation;
import turtlelab.join.hardship.LabSocket;
import turtlelab.join.motion.Sight;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;

/**
 * A connection on which one turtled reports its Raft state. Not thread-safe.
 */
interface LensLine extends Closeable {

    static LensLine open(LiveLab lab, NodeSpec node) throws IOException {
        var data = lab.driver().place(node).data();
        return lab.driver() instanceof MachineDriver machines
                ? new SshLensLine(machines.shell(node), data)
                : new Local(new LabSocket(data).call());
    }

    /**
 * Whether the node has a Raft inspector that is reachable from here.
 */
    static boolean reaches(LiveLab lab, NodeSpec node) {
        return lab.lab().engine() == Engine.TURTLED
                && (lab.keepsFilesHere(node) || lab.driver() instanceof MachineDriver);
    }

    /**
 * Sends one of the requests defined by {@link Sight}.
 */
    void ask(String question) throws IOException;

    /**
 * Reads the response; after a {@link SocketTimeoutException} it may still arrive.
 */
    Sight answer(Duration timeout) throws IOException;

    /** A connection to a socket on this host. */
    record Local(Conversation node) implements LensLine {
        @Override
        public void ask(String question) throws IOException {
            node.say(question);
        }

        @Override
        public Sight answer(Duration timeout) throws IOException {
            return node.hear(Sight.class, timeout);
        }

        @Override
        public void close() throws IOException {
            node.close();
        }
    }
}
