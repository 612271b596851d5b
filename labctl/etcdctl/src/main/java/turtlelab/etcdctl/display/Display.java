package turtlelab.etcdctl.display;

import com.google.protobuf.Message;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.MemberAddResponse;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MemberPromoteResponse;
import io.etcd.jetcd.api.MemberRemoveResponse;
import io.etcd.jetcd.api.MemberUpdateResponse;
import io.etcd.jetcd.api.MoveLeaderResponse;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchResponse;
import java.util.List;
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

    /** Writes a user or role response; {@code lines} is its human-readable form. */
    default void accounts(Message response, List<String> lines) {
        throw unsupported();
    }

    default void authStatus(AuthStatusInfo status) {
        throw unsupported();
    }

    private CtlException unsupported() {
        return new CtlException(
                BAD_FEATURE, "Error: " + name() + " not supported as output format");
    }
}
