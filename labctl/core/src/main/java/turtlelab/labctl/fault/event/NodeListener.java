package turtlelab.labctl.fault.event;

import java.util.Optional;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeProcess;

/** A receiver of the events of one node. It gets one at a time, and none after it was closed. */
public interface NodeListener {
    /** Returns when the process is to be looked up again. */
    void awaitProcessPoll() throws InterruptedException;

    /** Called with the result of each lookup. */
    default void onProcess(Optional<NodeProcess> process) {}

    /** Called instead of {@link #onProcess} if the node's machine does not respond. */
    default void onMachineLost() {}

    default void onChange(ProcessEvent event) {}

    /** Called when the node has left the lab, or the polling has ended. */
    default void close() {}

    /** A receiver for which the node is also asked for its status. That causes no Raft traffic. */
    interface WithStatus extends NodeListener {
        /** Returns when the status is to be requested again. */
        void awaitStatusPoll() throws InterruptedException;

        default void onStatusRequest() {}

        /** Called with each response; empty if the request failed. */
        void onStatus(Optional<NodeStatus> status);
    }
}
