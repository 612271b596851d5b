package turtlelab.labctl.motion;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.hardship.Conversation;
import turtlelab.join.hardship.LabSocket;
import turtlelab.join.motion.Sight;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;

/** A call to the lens of one turtled. For one thread. */
final class LensLine implements Closeable {

    private final Conversation node;
    private boolean asked;

    LensLine(LiveLab lab, NodeSpec spec) throws IOException {
        node = new LabSocket(lab.driver().place(spec).data()).call();
    }

    /** Whether the node has a lens that can be reached from here. */
    static boolean reaches(LiveLab lab, NodeSpec node) {
        return lab.lab().engine() == Engine.TURTLED && lab.keepsFilesHere(node);
    }

    /**
     * What the node shows, with the entries behind this one. After a {@link SocketTimeoutException}
     * the question stays open, and the next look gets its answer.
     */
    Sight look(long index, long term, Duration patience) throws IOException {
        if (!asked) {
            node.say(Sight.question(index, term));
            asked = true;
        }
        var sight = node.hear(Sight.class, patience);
        asked = false;
        return sight;
    }

    @Override
    public void close() throws IOException {
        node.close();
    }
}
