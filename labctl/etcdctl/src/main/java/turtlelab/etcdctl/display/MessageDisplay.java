package turtlelab.etcdctl.display;

import com.google.protobuf.Message;
import java.util.List;
import turtlelab.api.AlarmResponse;
import turtlelab.api.AuthStatusResponse;
import turtlelab.api.DeleteRangeResponse;
import turtlelab.api.LeaseRevokeResponse;
import turtlelab.api.MemberAddResponse;
import turtlelab.api.MemberListResponse;
import turtlelab.api.MemberPromoteResponse;
import turtlelab.api.MemberRemoveResponse;
import turtlelab.api.MemberUpdateResponse;
import turtlelab.api.MoveLeaderResponse;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeResponse;
import turtlelab.api.TxnResponse;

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
    public void message(Message response, List<String> lines) {
        write(response);
    }

    @Override
    public void authStatus(AuthStatusResponse response) {
        write(response);
    }
}
