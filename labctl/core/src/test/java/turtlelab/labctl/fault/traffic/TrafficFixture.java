package turtlelab.labctl.fault.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import turtlelab.common.labcontrol.ControlConnection;
import turtlelab.labctl.fault.relay.ConnectionTap;
import turtlelab.labctl.fault.relay.ConnectionTap.Side;
import turtlelab.labctl.fault.relay.RelayLink;

/** One connection of the client app to turtle1, whose bytes a test supplies in pieces. */
abstract class TrafficFixture {
    final TrafficRecorder recorder = new TrafficRecorder(() -> 1);

    /** What the client has got, with a character for each byte. */
    final StringBuilder received = new StringBuilder();

    ConnectionTap tap = connect();
    int pieceSize = 1;

    final ConnectionTap connect() {
        return recorder.tap(new RelayLink("app", "turtle1"));
    }

    /** Returns whether all bytes may be delivered. */
    boolean send(Side sender, byte[] bytes) {
        for (int at = 0; at < bytes.length; at += pieceSize) {
            var piece = ByteBuffer.wrap(bytes, at, Math.min(pieceSize, bytes.length - at));
            var admitted = tap.admit(sender, piece.asReadOnlyBuffer());
            if (admitted.isEmpty()) {
                return false;
            }
            if (sender == Side.NODE) {
                received.append(ISO_8859_1.decode(admitted.get()));
            }
        }
        return true;
    }

    /** The events as they arrive through the control socket. */
    List<TrafficEvent> events() {
        return transmit(recorder.readAfter(0)).entries().stream()
                .map(TrafficLog.Entry::event)
                .filter(it -> !it.kind().name().startsWith("CONNECTION"))
                .toList();
    }

    private static TrafficLog.Page transmit(TrafficLog.Page page) {
        try {
            return ControlConnection.parse(ControlConnection.encode(page), TrafficLog.Page.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> lines() {
        return events().stream().map(it -> it.kind() + " " + it.text()).toList();
    }
}
