package turtlelab.etcdctl.display;

import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.WatchResponse;
import java.io.PrintStream;
import java.util.List;

/**
 * The {@code protobuf} format: each response's bytes, without delimiters. Like etcdctl, it writes
 * only the header for lease grant, keep-alive, timetolive and list.
 */
public final class ProtobufDisplay extends MessageDisplay {

    private final PrintStream out;

    public ProtobufDisplay(PrintStream out) {
        this.out = out;
    }

    @Override
    public String name() {
        return "protobuf";
    }

    @Override
    void write(Message message) {
        out.writeBytes(message.toByteArray());
    }

    /** Go's client omits some fields, and always has a header. */
    @Override
    public void watch(WatchResponse response) {
        var visible = response.toBuilder().clearWatchId().clearCancelReason();
        write(visible.setHeader(response.getHeader()).build());
    }

    @Override
    public void leaseGrant(LeaseGrantResponse response) {
        write(response.getHeader());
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
    public void authStatus(AuthStatusInfo status) {
        var message = UnknownFieldSet.newBuilder();
        message.mergeLengthDelimitedField(1, status.header().toByteString());
        if (status.enabled()) {
            message.mergeVarintField(2, 1);
        }
        if (status.revision() != 0) {
            message.mergeField(
                    3, UnknownFieldSet.Field.newBuilder().addVarint(status.revision()).build());
        }
        out.writeBytes(message.build().toByteArray());
    }
}
