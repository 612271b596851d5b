package turtlelab.labctl.fault.outage;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.control.RelayControlClient;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.lab.LiveLab;

/** A reader of a named client's state from the lab's fault daemon. */
public record ClientProbe(LiveLab lab, String client) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    public ClientState read() {
        try (var daemon = new RelayControlClient(lab.faultDaemon())) {
            return daemon.readClient(client);
        } catch (IOException e) {
            throw describeFailure(e);
        }
    }

    void resetConnections() {
        try (var daemon = new RelayControlClient(lab.faultDaemon())) {
            daemon.resetClient(client);
        } catch (IOException e) {
            throw describeFailure(e);
        }
    }

    private static LabException describeFailure(IOException cause) {
        return new LabException(
                LabException.Kind.UNAVAILABLE,
                "the lab's fault daemon does not report on its clients (%s): run `labctl up`,"
                                .formatted(IoErrors.describe(cause))
                        + " after `labctl down` if an earlier release has started the lab",
                cause);
    }

    /** Returns the first state that meets the condition, or else the last one within this time. */
    public ClientState await(Duration limit, Predicate<ClientState> condition) throws InterruptedException {
        var deadline = Deadline.in(limit, lab.time());
        var state = read();
        while (!condition.test(state) && !deadline.isOver()) {
            lab.time().pause(POLL_INTERVAL);
            state = read();
        }
        return state;
    }
}
