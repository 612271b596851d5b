package turtlelab.node.replica;

import java.util.List;
import turtlelab.node.state.v2.V2Result;

/** A listener for changes of this member's v2 tree. Runs on the apply thread and must not block. */
public interface V2Listener {
    /** These results are now visible to readers. They are in log order and include errors. */
    void onResults(List<V2Result> results);

    /** A leader's snapshot replaced the tree; the events in between were not reported. */
    void replaced();
}
