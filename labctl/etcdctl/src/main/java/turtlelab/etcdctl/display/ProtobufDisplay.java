package turtlelab.etcdctl.display;

import com.google.protobuf.Message;
import java.io.PrintStream;
import java.util.List;
import turtlelab.api.LeaseGrantResponse;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.api.LeaseTimeToLiveResponse;
import turtlelab.api.ResponseHeader;
import turtlelab.api.WatchResponse;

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
}
