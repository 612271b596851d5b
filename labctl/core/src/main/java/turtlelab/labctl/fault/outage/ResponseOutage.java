package turtlelab.labctl.fault.outage;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The outage in which the relay resets a connection in place of delivering the response to an applied write. */
final class ResponseOutage implements ClientOutage {
    @Override
    public boolean needsTraffic() {
        return true;
    }

    @Override
    public List<Kind> signs() {
        return List.of(Kind.WRITE);
    }

    @Override
    public Optional<String> findLack(ClientState client) {
        return Optional.empty();
    }

    @Override
    public Fault inject(OutageContext context) throws InterruptedException {
        var before = context.target().readClient();
        var prefix = context.spec().writtenPrefix();
        return context.runUnderFault(() -> {
            new KeyChanger(context).change();
            context.awaitEvent(
                    before,
                    Set.of(Kind.RESPONSE_LOST),
                    "it has not written a key" + (prefix.isEmpty() ? "" : " under " + prefix));
        });
    }
}
