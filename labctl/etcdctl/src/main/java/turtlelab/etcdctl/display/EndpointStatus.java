package turtlelab.etcdctl.display;

import java.util.List;
import turtlelab.api.StatusResponse;
import turtlelab.etcdctl.format.ByteSize;

/** An endpoint's status response. */
public record EndpointStatus(String endpoint, StatusResponse status) {

    public boolean isLeader() {
        return status.getLeader() == status.getHeader().getMemberId();
    }

    List<String> cells() {
        return List.of(
                endpoint,
                Long.toHexString(status.getHeader().getMemberId()),
                status.getVersion(),
                ByteSize.text(status.getDbSize()),
                String.valueOf(isLeader()),
                String.valueOf(status.getIsLearner()),
                Long.toUnsignedString(status.getRaftTerm()),
                Long.toUnsignedString(status.getRaftIndex()),
                Long.toUnsignedString(status.getRaftAppliedIndex()),
                String.join(", ", status.getErrorsList()));
    }
}
