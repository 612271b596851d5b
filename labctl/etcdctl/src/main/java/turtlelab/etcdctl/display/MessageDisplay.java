package turtlelab.etcdctl.display;

import com.google.protobuf.Message;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.MemberAddResponse;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MemberPromoteResponse;
import io.etcd.jetcd.api.MemberRemoveResponse;
import io.etcd.jetcd.api.MemberUpdateResponse;
import io.etcd.jetcd.api.MoveLeaderResponse;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnResponse;
import java.util.List;

/** A base for machine-readable formats, which write most responses whole and uniformly. */
abstract class MessageDisplay implements Display {

    /** Writes one response unchanged. */
    abstract void write(Message message);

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

    @Override
    public void leaseRevoke(long id, LeaseRevokeResponse response) {
        write(response);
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
}
