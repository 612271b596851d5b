package turtlelab.node.state;

import turtlelab.node.state.mvcc.index.KeyMemory;

/**
 * The estimated memory use of the parts of the state that clients can grow.
 *
 * @param leaseBytes the leases, and the names of their keys
 * @param v2Bytes the v2 tree and its event history
 * @param accountBytes the users and roles of both APIs
 */
public record StateMemory(KeyMemory index, long leaseBytes, long v2Bytes, long accountBytes) {

    /** What counts against the budget for data; accounts have their own. */
    public KeyMemory data() {
        return index.plusHeap(leaseBytes + v2Bytes);
    }
}
