package turtlelab.labctl.fault.traffic;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.labctl.fault.relay.ConnectionTap;
import turtlelab.labctl.fault.relay.RelayLink;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The tap on one connection of a named client. It records the traffic, and decides which response is lost. */
final class RecordedConnection implements ConnectionTap, CallDecoder.Listener {
    private final TrafficRecorder recorder;
    private final ClientTracker client;
    private final RelayLink link;
    private final int faultAtOpening;
    private final ConnectionDecoder decoder = new ConnectionDecoder(this);

    /** The events of the current bytes, which are recorded once it is known whether the bytes are delivered. */
    private final List<TrafficEvent> decoded = new ArrayList<>();

    private String user = "";
    private long chargedBytes;
    private boolean isUsed;
    private boolean isClosed;

    RecordedConnection(TrafficRecorder recorder, ClientTracker client, RelayLink link) {
        this.recorder = recorder;
        this.client = client;
        this.link = link;
        this.faultAtOpening = client.silencingFault();
    }

    @Override
    public boolean isSilent() {
        return client.silencingFault() > faultAtOpening;
    }

    @Override
    public boolean admit(Side sender, ByteBuffer bytes) {
        var copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        synchronized (recorder) {
            if (isClosed || copy.length == 0) {
                return true;
            }
            if (sender == Side.CLIENT) {
                noteUse();
                decoder.readFromClient(copy);
            } else {
                decoder.readFromNode(copy);
            }
            if (!charge(decoder.retainedBytes())) {
                decoder.stop("the relay's memory for decoding is full");
                charge(0);
            }
            boolean isLost = decoded.stream().anyMatch(it -> it.kind() == Kind.WRITE) && client.takeResponseLoss();
            if (isLost) {
                decoded.replaceAll(it -> it.withResult(
                                it.kind() == Kind.WRITE ? Kind.RESPONSE_LOST : Kind.FAILED, "this response was lost")
                        .withRevisions(0, 0));
            }
            recordDecoded();
            return !isLost;
        }
    }

    /** A connection counts from its first bytes, since labctl probes the endpoints with empty ones. */
    private void noteUse() {
        if (!isUsed) {
            isUsed = true;
            client.add(this);
            onEvent(TrafficEvent.of(Kind.CONNECTION, "connected"));
        }
    }

    private boolean charge(long bytes) {
        long change = bytes - chargedBytes;
        chargedBytes = bytes;
        return recorder.charge(change);
    }

    @Override
    public void close(Side closer) {
        var reason = switch (closer) {
            case CLIENT -> "the client closed the connection";
            case NODE -> "the member closed the connection";
            case RELAY -> "the connection was reset";
        };
        synchronized (recorder) {
            if (isUsed && !isClosed) {
                decoder.calls().forEach(it -> it.end(new CallDecoder.Ending(reason, closer == Side.CLIENT)));
                onEvent(TrafficEvent.of(closer == Side.CLIENT ? Kind.CONNECTION : Kind.CONNECTION_LOST, reason));
                recordDecoded();
            }
            isClosed = true;
            client.remove(this);
            charge(0);
        }
    }

    @Override
    public void onEvent(TrafficEvent event) {
        decoded.add(event);
    }

    @Override
    public void onUser(String name) {
        user = TrafficEvent.shortenKey(name);
    }

    void recordSilence() {
        onEvent(TrafficEvent.of(Kind.CONNECTION_SILENCED, "the connection went silent"));
        recordDecoded();
    }

    private void recordDecoded() {
        for (var event : decoded) {
            client.update(link.to(), event, user);
            recorder.record(link, event);
        }
        decoded.clear();
    }

    Stream<ClientState.Watch> watches() {
        return decoder.calls().stream().flatMap(it -> it.watchesAt(link.to()).stream());
    }
}
