package turtlelab.etcdctl.display;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;
import turtlelab.api.AlarmResponse;
import turtlelab.api.AuthRoleGetResponse;
import turtlelab.api.AuthRoleListResponse;
import turtlelab.api.AuthStatusResponse;
import turtlelab.api.AuthUserGetResponse;
import turtlelab.api.AuthUserListResponse;
import turtlelab.api.DeleteRangeResponse;
import turtlelab.api.KeyValue;
import turtlelab.api.LeaseGrantResponse;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.api.LeaseRevokeResponse;
import turtlelab.api.LeaseTimeToLiveResponse;
import turtlelab.api.MemberListResponse;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeResponse;
import turtlelab.api.ResponseHeader;
import turtlelab.api.ResponseOp;
import turtlelab.api.TxnResponse;
import turtlelab.api.WatchResponse;
import turtlelab.common.text.GoText;

/** The {@code fields} format: one {@code "Name" : value} line per field. */
public final class FieldsDisplay implements Display {

    private final PrintStream out;

    public FieldsDisplay(PrintStream out) {
        this.out = out;
    }

    @Override
    public String name() {
        return "fields";
    }

    private void field(String name, Object value) {
        out.println("\"" + name + "\" : " + value);
    }

    private void unsigned(String name, long value) {
        field(name, Long.toUnsignedString(value));
    }

    private void header(ResponseHeader header) {
        unsigned("ClusterID", header.getClusterId());
        unsigned("MemberID", header.getMemberId());
        field("Revision", header.getRevision());
        unsigned("RaftTerm", header.getRaftTerm());
    }

    private void pair(String prefix, KeyValue pair) {
        field(prefix + "Key", GoText.quoted(pair.getKey().toByteArray()));
        field(prefix + "CreateRevision", pair.getCreateRevision());
        field(prefix + "ModRevision", pair.getModRevision());
        field(prefix + "Version", pair.getVersion());
        field(prefix + "Value", GoText.quoted(pair.getValue().toByteArray()));
        field(prefix + "Lease", pair.getLease());
    }

    @Override
    public void put(PutResponse response) {
        header(response.getHeader());
        if (response.hasPrevKv()) {
            pair("Prev", response.getPrevKv());
        }
    }

    @Override
    public void get(RangeResponse response) {
        header(response.getHeader());
        response.getKvsList().forEach(it -> pair("", it));
        field("More", response.getMore());
        field("Count", response.getCount());
    }

    @Override
    public void delete(DeleteRangeResponse response) {
        header(response.getHeader());
        field("Deleted", response.getDeleted());
        response.getPrevKvsList().forEach(it -> pair("Prev", it));
    }

    @Override
    public void txn(TxnResponse response) {
        header(response.getHeader());
        field("Succeeded", response.getSucceeded());
        response.getResponsesList().forEach(this::write);
    }

    private void write(ResponseOp response) {
        switch (response.getResponseCase()) {
            case RESPONSE_PUT -> put(response.getResponsePut());
            case RESPONSE_RANGE -> get(response.getResponseRange());
            case RESPONSE_DELETE_RANGE -> delete(response.getResponseDeleteRange());
            case RESPONSE_TXN -> txn(response.getResponseTxn());
            case RESPONSE_NOT_SET -> field("Unknown", "unexpected response");
        }
    }

    @Override
    public void watch(WatchResponse response) {
        header(response.getHeader());
        for (var event : response.getEventsList()) {
            field("Type", event.getType());
            if (event.hasPrevKv()) {
                pair("Prev", event.getPrevKv());
            }
            pair("", event.getKv());
        }
    }

    @Override
    public void leaseGrant(LeaseGrantResponse response) {
        header(response.getHeader());
        field("ID", response.getID());
        field("TTL", response.getTTL());
    }

    @Override
    public void leaseRevoke(long id, LeaseRevokeResponse response) {
        header(response.getHeader());
    }

    @Override
    public void timeToLive(LeaseTimeToLiveResponse response, boolean keys) {
        header(response.getHeader());
        field("ID", response.getID());
        field("TTL", response.getTTL());
        field("GrantedTTL", response.getGrantedTTL());
        response.getKeysList().forEach(it -> field("Key", GoText.quoted(it.toByteArray())));
    }

    @Override
    public void keepAlive(LeaseKeepAliveResponse response) {
        header(response.getHeader());
        field("ID", response.getID());
        field("TTL", response.getTTL());
    }

    @Override
    public void leases(ResponseHeader header, List<Long> ids) {
        header(header);
        ids.forEach(it -> field("ID", it));
    }

    @Override
    public void memberList(MemberListResponse response) {
        header(response.getHeader());
        for (var member : response.getMembersList()) {
            unsigned("ID", member.getID());
            field("Name", GoText.quoted(member.getName()));
            member.getPeerURLsList().forEach(it -> field("PeerURL", GoText.quoted(it)));
            member.getClientURLsList().forEach(it -> field("ClientURL", GoText.quoted(it)));
            field("IsLearner", member.getIsLearner());
            out.println();
        }
    }

    @Override
    public void health(List<EndpointHealth> endpoints) {
        for (var each : endpoints) {
            field("Endpoint", GoText.quoted(each.endpoint()));
            field("Health", each.isHealthy());
            field("Took", each.took());
            field("Error", each.error());
            out.println();
        }
    }

    @Override
    public void status(List<EndpointStatus> endpoints) {
        for (var each : endpoints) {
            var status = each.status();
            header(status.getHeader());
            field("Version", GoText.quoted(status.getVersion()));
            field("DBSize", status.getDbSize());
            unsigned("Leader", status.getLeader());
            field("IsLearner", status.getIsLearner());
            unsigned("RaftIndex", status.getRaftIndex());
            unsigned("RaftTerm", status.getRaftTerm());
            unsigned("RaftAppliedIndex", status.getRaftAppliedIndex());
            field("Errors", "[" + String.join(" ", status.getErrorsList()) + "]");
            field("Endpoint", GoText.quoted(each.endpoint()));
            out.println();
        }
    }

    @Override
    public void hashes(List<EndpointHash> endpoints) {
        for (var each : endpoints) {
            header(each.response().getHeader());
            field("Endpoint", GoText.quoted(each.endpoint()));
            field("Hash", each.hash());
            out.println();
        }
    }

    @Override
    public void alarms(AlarmResponse response) {
        if (response.hasHeader()) {
            header(response.getHeader());
        }
        for (var each : response.getAlarmsList()) {
            unsigned("MemberID", each.getMemberID());
            field("AlarmType", MemberCells.alarm(each));
            out.println();
        }
    }

    @Override
    public void snapshot(SnapshotStatus status) {
        field("Hash", status.hash());
        field("Revision", status.revision());
        field("Keys", status.keys());
        field("Size", status.bytes());
    }

    @Override
    public void message(Message response, List<String> lines) {
        if (response instanceof AuthUserGetResponse || response instanceof AuthUserListResponse) {
            Display.super.message(response, lines);
        }
        header((ResponseHeader)
                response.getField(response.getDescriptorForType().findFieldByName("header")));
        if (response instanceof AuthRoleListResponse) {
            out.println(lines.stream()
                    .map(it -> " " + GoText.quoted(it.getBytes(UTF_8)))
                    .collect(Collectors.joining("", "\"Roles\" :", "")));
        } else if (response instanceof AuthRoleGetResponse role) {
            for (var each : role.getPermList()) {
                field("PermType", " " + each.getPermType());
                field("Key", GoText.quoted(each.getKey().toByteArray()));
                field("RangeEnd", GoText.quoted(each.getRangeEnd().toByteArray()));
            }
        }
    }

    @Override
    public void authStatus(AuthStatusResponse status) {
        header(status.getHeader());
        field("Enabled", status.getEnabled());
        unsigned("AuthRevision", status.getAuthRevision());
    }
}
