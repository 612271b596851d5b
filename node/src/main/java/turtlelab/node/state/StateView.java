package turtlelab.node.state;

import java.util.List;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.auth.Accounts;
import turtlelab.node.state.auth.Authorizer;
import turtlelab.node.state.lease.LeaseView;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.v2.V2View;
import turtlelab.node.state.v2.auth.V2AuthView;

/**
 * A lock-free, thread-safe view of the applied state that shows only whole batches. Each call to a
 * sub-view reads the latest published state.
 */
public interface StateView {
    KvView kv();

    LeaseView leases();

    /** Users and roles of the v3 API. */
    Accounts accounts();

    /** The authorizer for the current accounts. */
    default Authorizer authorizer() {
        return new Authorizer(accounts(), leases());
    }

    V2View v2();

    /** Users and roles of the v2 API. */
    V2AuthView v2Auth();

    /** Members with what they have published about themselves. */
    MemberTable members();

    /** Such as {@code 3.4.0}; {@code not_decided} until the first leader sets it. */
    String clusterVersion();

    /** The active alarms, by kind, then by member. */
    List<RaisedAlarm> alarms();

    /** Position of the last entry in this state. */
    long appliedIndex();

    /** The memory that the state takes on this member. */
    StateMemory memory();

    /** Size of the state's file in bytes: allocated, and in use. */
    StoreSize size();

    /** Bytes of the file and bytes of it that hold live data. */
    record StoreSize(long allocated, long inUse) {}
}
