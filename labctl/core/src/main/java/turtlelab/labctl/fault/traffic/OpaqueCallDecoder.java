package turtlelab.labctl.fault.traffic;

import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** A decoder that ignores both bodies, for calls such as those on users, which carry passwords. */
final class OpaqueCallDecoder implements CallDecoder {
    private final TrafficEvent request;
    private final Listener listener;
    private int status;

    OpaqueCallDecoder(String name, Listener listener) {
        this.request = TrafficEvent.of(Kind.OTHER_CALL, name);
        this.listener = listener;
    }

    @Override
    public void readStatus(int httpStatus) {
        status = httpStatus;
    }

    @Override
    public void end(Ending ending) {
        var error = status >= 400 ? "HTTP status " + status : ending.error();
        listener.onEvent(
                error.isEmpty() ? request.withResult(Kind.OTHER_CALL, "OK") : request.withError(Kind.FAILED, error));
    }
}
