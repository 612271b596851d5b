package turtlelab.labctl.fault.traffic;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import turtlelab.labctl.fault.relay.ConnectionTap;
import turtlelab.labctl.fault.relay.RelayLink;

/**
 * The fault daemon's record of its named clients. All decoding happens under its lock, so that only one message at a
 * time is expanded in memory. Thread-safe.
 */
public final class TrafficRecorder {
    /** For the unfinished messages and the open calls of all connections. */
    private static final long MAX_RETAINED_BYTES = 32 << 20;

    private final Map<String, ClientTracker> clients = new HashMap<>();
    private final TrafficLog log;
    private long retainedBytes;

    /** Takes the wall clock in milliseconds. */
    public TrafficRecorder(LongSupplier clock) {
        log = new TrafficLog(clock);
    }

    /** The tap for a new connection from a client to a node. */
    public synchronized ConnectionTap tap(RelayLink link) {
        return new RecordedConnection(this, trackerOf(link.from()), link);
    }

    public synchronized void setFaults(String client, ClientFaults faults) {
        trackerOf(client).setFaults(faults);
    }

    /** Sets the URLs that replace the members' own in the member lists that this client gets. */
    public synchronized void setEndpoints(String client, Map<String, String> byAdvertisedUrl) {
        trackerOf(client).setEndpoints(byAdvertisedUrl);
    }

    /** Asks for one reset of a client's connections, which the owner of the relays carries out. */
    public synchronized void requestReset(String client) {
        trackerOf(client).requestReset();
    }

    /** Returns true once after each such request. */
    public synchronized boolean takeReset(String client) {
        return trackerOf(client).takeReset();
    }

    /** Forgets all other clients. */
    public synchronized void retainClients(Collection<String> names) {
        clients.keySet().retainAll(names);
    }

    /** Forgets the leases and the login of a client whose program starts anew. */
    public synchronized void forgetSession(String client) {
        trackerOf(client).forgetSession();
    }

    public synchronized ClientState stateOf(String client) {
        return trackerOf(client).state();
    }

    public synchronized TrafficLog.Page readAfter(long number) {
        return log.readAfter(number);
    }

    private ClientTracker trackerOf(String client) {
        return clients.computeIfAbsent(client, _ -> new ClientTracker());
    }

    synchronized void record(RelayLink link, TrafficEvent event) {
        log.add(link.from(), link.to(), event);
    }

    /** Counts a change of a connection's memory, and returns whether the total is within its limit. */
    synchronized boolean charge(long bytes) {
        retainedBytes += bytes;
        return retainedBytes <= MAX_RETAINED_BYTES;
    }
}
