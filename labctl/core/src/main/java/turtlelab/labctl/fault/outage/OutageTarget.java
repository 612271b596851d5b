package turtlelab.labctl.fault.outage;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import turtlelab.common.base.Clock;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.common.client.Login;
import turtlelab.labctl.fault.traffic.ClientState;

/** The client and the cluster of one outage. Requests to the cluster are repeated through an election. */
interface OutageTarget {
    Clock time();

    boolean isTls();

    int size();

    ClientState readClient();

    /** Resets the client's connections a moment later. */
    void resetConnections();

    /** Returns whether this node reports the loss of its leader in time. Later requests then leave it out. */
    boolean awaitIsolation(String node) throws InterruptedException;

    /** The URLs of the nodes that are not isolated, separated by commas. */
    String endpoints();

    long revision() throws InterruptedException;

    long count(String prefix) throws InterruptedException;

    /** Returns the revision of the put. */
    long put(String key, String value) throws InterruptedException;

    void delete(String key) throws InterruptedException;

    /** Some of the keys with this prefix. Those with a lease come last, since they may be gone a moment later. */
    List<String> listKeys(String prefix) throws InterruptedException;

    /** Writes a key's present value again, and returns whether it exists. */
    boolean rewrite(String key) throws InterruptedException;

    void compact(long revision) throws InterruptedException;

    boolean isAlive(long lease) throws InterruptedException;

    /** Waits for the first change of such a key after this revision; empty if none comes in time. */
    Optional<AllKeysWatch.Change> awaitChange(long after, Predicate<String> isWanted, Duration timeout)
            throws InterruptedException;

    /** The v2 tree below this key; empty if it cannot be read. */
    Optional<JsonNode> readV2(String key);

    /** Makes each node that can serve a linearizable read catch up, since the client may go on at any of them. */
    void awaitApplied() throws InterruptedException;

    /** The login of labctl's own requests. */
    Optional<Login> login();

    void setPassword(Login login) throws InterruptedException;

    void setAuthentication(boolean isOn) throws InterruptedException;
}
