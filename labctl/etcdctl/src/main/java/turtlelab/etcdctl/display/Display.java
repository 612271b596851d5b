package turtlelab.etcdctl.display;

import com.google.protobuf.Message;
import java.util.List;
import turtlelab.api.AlarmResponse;
import turtlelab.api.AuthStatusResponse;
import turtlelab.api.DeleteRangeResponse;
import turtlelab.api.LeaseGrantResponse;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.api.LeaseRevokeResponse;
import turtlelab.api.LeaseTimeToLiveResponse;
import turtlelab.api.MemberAddResponse;
import turtlelab.api.MemberListResponse;
import turtlelab.api.MemberPromoteResponse;
import turtlelab.api.MemberRemoveResponse;
import turtlelab.api.MemberUpdateResponse;
import turtlelab.api.MoveLeaderResponse;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeResponse;
import turtlelab.api.ResponseHeader;
import turtlelab.api.TxnResponse;
import turtlelab.api.WatchResponse;
import turtlelab.etcdctl.flag.CtlException;

/**
 * A printer of responses in the {@code --write-out} format. If the format does not support a
 * response, the command fails even though it took effect.
 */
public interface Display {

    /** The exit code for an unknown format or an unsupported response. */
    int BAD_FEATURE = 4;

    /** The format's name. */
    String name();

    default void put(PutResponse response) {
        throw unsupported();
    }

    default void get(RangeResponse response) {
        throw unsupported();
    }

    default void delete(DeleteRangeResponse response) {
        throw unsupported();
    }

    default void txn(TxnResponse response) {
        throw unsupported();
    }

    /** Writes changes, progress or the end of a watch. */
    default void watch(WatchResponse response) {
        throw unsupported();
    }

    default void leaseGrant(LeaseGrantResponse response) {
        throw unsupported();
    }

    default void leaseRevoke(long id, LeaseRevokeResponse response) {
        throw unsupported();
    }

    /** Writes how long a lease runs; {@code keys}: whether its keys were asked for. */
    default void timeToLive(LeaseTimeToLiveResponse response, boolean keys) {
        throw unsupported();
    }

    default void keepAlive(LeaseKeepAliveResponse response) {
        throw unsupported();
    }

    default void leases(ResponseHeader header, List<Long> ids) {
        throw unsupported();
    }

    default void memberAdd(MemberAddResponse response) {
        throw unsupported();
    }

    default void memberRemove(long id, MemberRemoveResponse response) {
        throw unsupported();
    }

    default void memberUpdate(long id, MemberUpdateResponse response) {
        throw unsupported();
    }

    default void memberPromote(long id, MemberPromoteResponse response) {
        throw unsupported();
    }

    default void memberList(MemberListResponse response) {
        throw unsupported();
    }

    default void health(List<EndpointHealth> endpoints) {
        throw unsupported();
    }

    default void status(List<EndpointStatus> endpoints) {
        throw unsupported();
    }

    default void hashes(List<EndpointHash> endpoints) {
        throw unsupported();
    }

    default void alarms(AlarmResponse response) {
        throw unsupported();
    }

    default void snapshot(SnapshotStatus status) {
        throw unsupported();
    }

    default void moveLeader(long from, long to, MoveLeaderResponse response) {
        throw unsupported();
    }

    /** Writes any other response; {@code lines} is its human-readable form. */
    default void message(Message response, List<String> lines) {
        throw unsupported();
    }

    default void authStatus(AuthStatusResponse status) {
        throw unsupported();
    }

    private CtlException unsupported() {
        return new CtlException(BAD_FEATURE, "Error: " + name() + " not supported as output format");
    }
}
