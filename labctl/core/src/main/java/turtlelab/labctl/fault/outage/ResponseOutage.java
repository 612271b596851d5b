package turtlelab.labctl.fault.outage;

import java.util.Set;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent;

/** The outage in which the relay resets a connection in place of delivering the response to an applied write. */
final class ResponseOutage extends ClientOutage {
    private final ClientState before;

    ResponseOutage(OutageContext context, ClientState before) {
        super(context);
        this.before = before;
    }

    @Override
    public void complete() throws InterruptedException {
        context.changeKeys();
        context.awaitEvent(before, Set.of(TrafficEvent.Kind.RESPONSE_LOST), "it has not written a key");
    }
}
