package turtlelab.features.lab;

import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;

/** A place for a scenario's lab, which knows how to bring it up and to remove it. */
public interface LabSite {

    LiveLab live();

    /** Returns once the lab is healthy. */
    void start() throws InterruptedException;

    void remove() throws InterruptedException;

    /** Whether scenarios may destroy its data and change its members. */
    default boolean isDisposable() {
        return true;
    }

    /** Called before a node that is new to the lab is provisioned. */
    default void prepareNewNode(NodeSpec node) throws InterruptedException {}
}
