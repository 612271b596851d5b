package turtlelab.ctl.display;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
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
import java.io.PrintStream;
import java.util.List;

/**
 * The bytes of each answer, with nothing between or behind them. Of a lease that it grants, keeps
 * alive, asks about or lists, etcdctl writes the header alone, and so does this.
 */
public record ProtobufDisplay(PrintStream out) implements Display {

    @Override
    public String name() {
        return "protobuf";
    }

    private void write(MessageLite message) {
        out.writeBytes(message.toByteArray());
    }

    @Override
    public void put(PutResponse response) {
        write(response);
    }

    @Override
    public void get(RangeResponse response) {
        write(response);
    }

    @Override
    public void delete(DeleteRangeResponse response) {
        write(response);
    }

    @Override
    public void txn(TxnResponse response) {
        write(response);
    }

    /** Go's client keeps some fields to itself, and always has a header. */
    @Override
    public void watch(WatchResponse response) {
        var told = response.toBuilder().clearWatchId().clearCancelReason();
        write(told.setHeader(response.getHeader()).build());
    }

    @Override
    public void leaseGrant(LeaseGrantResponse response) {
        write(response.getHeader());
    }

    @Override
    public void leaseRevoke(long id, LeaseRevokeResponse response) {
        write(response);
    }

    @Override
    public void timeToLive(LeaseTimeToLiveResponse response, boolean keys) {
        write(response.getHeader());
    }

    @Override
    public void keepAlive(LeaseKeepAliveResponse response) {
        write(response.getHeader());
    }

    @Override
    public void leases(ResponseHeader header, List<Long> ids) {
        write(header);
    }

    @Override
    public void memberAdd(MemberAddResponse response) {
        write(response);
    }

    @Override
    public void memberRemove(long id, MemberRemoveResponse response) {
        write(response);
    }

    @Override
    public void memberUpdate(long id, MemberUpdateResponse response) {
        write(response);
    }

    @Override
    public void memberPromote(long id, MemberPromoteResponse response) {
        write(response);
    }

    @Override
    public void memberList(MemberListResponse response) {
        write(response);
    }

    @Override
    public void alarms(AlarmResponse response) {
        write(response);
    }

    @Override
    public void moveLeader(long from, long to, MoveLeaderResponse response) {
        write(response);
    }

    @Override
    public void accounts(Message response, List<String> lines) {
        write(response);
    }

    @Override
    public void authStatus(AuthStatus status) {
        var message = UnknownFieldSet.newBuilder();
        message.mergeLengthDelimitedField(1, status.header().toByteString());
        if (status.enabled()) {
            message.mergeVarintField(2, 1);
        }
        if (status.revision() != 0) {
            message.mergeField(
                    3, UnknownFieldSet.Field.newBuilder().addVarint(status.revision()).build());
        }
        write(message.build());
    }
}
