package turtlelab.labctl.fault.traffic;

import java.nio.ByteBuffer;
import java.util.List;
import turtlelab.labctl.fault.relay.ConnectionTap;
import turtlelab.labctl.fault.relay.ConnectionTap.Side;
import turtlelab.labctl.fault.relay.RelayLink;

/** One connection of the client app to turtle1, whose bytes a test supplies in pieces. */
abstract class TrafficFixture {
    final TrafficRecorder recorder = new TrafficRecorder(() -> 1);
    ConnectionTap tap = connect();
    int pieceSize = 1;

    final ConnectionTap connect() {
        return recorder.tap(new RelayLink("app", "turtle1"));
    }

    /** Returns whether all bytes may be delivered. */
    boolean send(Side sender, byte[] bytes) {
        for (int at = 0; at < bytes.length; at += pieceSize) {
            var piece = ByteBuffer.wrap(bytes, at, Math.min(pieceSize, bytes.length - at));
            if (!tap.admit(sender, piece.asReadOnlyBuffer())) {
                return false;
            }
        }
        return true;
    }

    List<TrafficEvent> events() {
        return recorder.readAfter(0).entries().stream()
                .map(TrafficLog.Entry::event)
                .filter(it -> !it.kind().name().startsWith("CONNECTION"))
                .toList();
    }

    List<String> lines() {
        return events().stream().map(it -> it.kind() + " " + it.text()).toList();
    }
}
