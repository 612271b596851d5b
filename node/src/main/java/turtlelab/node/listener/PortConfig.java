package turtlelab.node.listener;

import turtlelab.node.base.TimeSource;
import turtlelab.node.listener.http.RequestThreads;

/**
 * The configuration of a port.
 *
 * @param name the thread name prefix, such as {@code client} or {@code peer}
 */
public record PortConfig(
        String name, ListenAddresses addresses, SnifferLimits limits, RequestThreads threads, TimeSource time) {

    /** With the usual limits. */
    public PortConfig(String name, ListenAddresses addresses, TimeSource time) {
        this(name, addresses, SnifferLimits.STANDARD, RequestThreads.VIRTUAL, time);
    }

    /** The port for the other members. */
    public static PortConfig forPeers(ListenAddresses addresses, TimeSource time) {
        return new PortConfig("peer", addresses, SnifferLimits.STANDARD, RequestThreads.PLATFORM, time);
    }
}
