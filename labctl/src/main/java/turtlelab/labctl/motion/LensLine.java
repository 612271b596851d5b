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

    LensLine(LiveLab lab, NodeSpec spec) throws IOException {
        node = new LabSocket(lab.driver().place(spec).data()).call();
    }

    /** Whether the node has a lens that can be reached from here. */
    static boolean reaches(LiveLab lab, NodeSpec node) {
        return lab.lab().engine() == Engine.TURTLED && lab.keepsFilesHere(node);
    }

    /** Asks a question of {@link Sight}. */
    void ask(String question) throws IOException {
        node.say(question);
    }

    /** The answer; after a {@link SocketTimeoutException} it may still come. */
    Sight answer(Duration patience) throws IOException {
        return node.hear(Sight.class, patience);
    }

    @Override
    public void close() throws IOException {
        node.close();
    }
}
