package turtlelab.labctl.fault.traffic;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.labctl.fault.relay.ConnectionTap;
import turtlelab.labctl.fault.relay.RelayLink;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The tap on one connection of a named client. It records the traffic, and decides what the client gets. */
final class RecordedConnection implements ConnectionTap, CallDecoder.Listener {
    private final TrafficRecorder recorder;
    private final ClientTracker client;
    private final RelayLink link;
    private final int faultAtOpening;
    private final ConnectionDecoder decoder = new ConnectionDecoder(this);
    private final MemberListRewriter rewriter = new MemberListRewriter();

    /** The events of the current bytes, which are recorded once it is known whether the bytes are delivered. */
    private final List<TrafficEvent> decoded = new ArrayList<>();

    private final WatchEventFilter eventFilter = new WatchEventFilter(decoder, decoded);

    private String user = "";
    private long chargedBytes;
    private boolean isUsed;
    private boolean isClosed;

    RecordedConnection(TrafficRecorder recorder, ClientTracker client, RelayLink link) {
        this.recorder = recorder;
        this.client = client;
        this.link = link;
        this.faultAtOpening = client.faults().silencing();
    }

    @Override
    public boolean isSilent() {
        return client.faults().silencing() > faultAtOpening;
    }

    @Override
    public Optional<ByteBuffer> admit(Side sender, ByteBuffer bytes) {
        var copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        synchronized (recorder) {
            if (isClosed || copy.length == 0) {
                return Optional.of(bytes);
            }
            var delivered = sender == Side.CLIENT ? readRequest(copy) : readResponse(copy);
            if (!charge(decoder.retainedBytes() + rewriter.retainedBytes() + eventFilter.retainedBytes())) {
                decoder.stop("the relay's memory for decoding is full");
                charge(0);
            }
            boolean isLost = decoded.stream().anyMatch(client.faults()::losesResponseOf) && client.takeResponseLoss();
            if (isLost) {
                decoded.replaceAll(it -> it.withResult(
                                it.kind() == Kind.WRITE ? Kind.RESPONSE_LOST : Kind.FAILED, "this response was lost")
                        .withRevisions(0, 0));
            }
            recordDecoded();
            return isLost ? Optional.empty() : Optional.of(ByteBuffer.wrap(delivered));
        }
    }

    private byte[] readRequest(byte[] bytes) {
        noteUse();
        decoder.readFromClient(bytes);
        return bytes;
    }

    /** Returns the bytes that the client gets. */
    private byte[] readResponse(byte[] bytes) {
        boolean mayWithhold =
                client.faults().withholdsEvents() && decoder.calls().stream().anyMatch(CallDecoder::isWatching);
        if (mayWithhold || eventFilter.needsNextBytes()) {
            return eventFilter.filter(bytes);
        }
        if (decoder.awaitsMemberList()) {
            rewriter.begin();
        }
        decoder.readFromNode(bytes);
        return rewriter.rewrite(bytes, client.endpoints());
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
