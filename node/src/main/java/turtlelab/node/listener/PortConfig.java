package turtlelab.node.listener;

import turtlelab.node.base.TimeSource;

/**
 * The configuration of a port.
 *
 * @param name the thread name prefix, such as {@code client} or {@code peer}
 */
public record PortConfig(String name, ListenAddresses addresses, SnifferLimits limits, TimeSource time) {

    /** With the usual limits. */
    public PortConfig(String name, ListenAddresses addresses, TimeSource time) {
        this(name, addresses, SnifferLimits.STANDARD, time);
    }
}
