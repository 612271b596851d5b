package turtlelab.labctl.fault.event;

import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;

/** A receiver of the events of a {@link LabPoller}. It also sets the pace, since only it knows what a delay costs. */
public interface LabListener {
    /** Returns when the fault file is to be read again. */
    void awaitFaultPoll() throws InterruptedException;

    default void onFault(FaultEvent event) {}

    /** Called for the first of a series of failed reads. The polling goes on. */
    default void onError(RuntimeException failure) {}

    /** Returns the receiver for a node that is new to the poller; empty if the node is not to be polled. */
    default Optional<NodeListener> listenTo(NodeSpec node) {
        return Optional.empty();
    }
}
