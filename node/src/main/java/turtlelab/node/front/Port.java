package turtlelab.node.front;

import turtlelab.node.base.Time;

/**
 * The configuration of a port.
 * @param name the thread name prefix, such as {@code client} or {@code peer}
 */
public record Port(String name, Addresses addresses, SnifferLimits limits, Time time) {

    /** With the usual limits. */
    public Port(String name, Addresses addresses, Time time) {
        this(name, addresses, SnifferLimits.STANDARD, time);
    }
}
