package turtlelab.labctl.fault.traffic;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * A filter that passes a node's bytes up to the first watch event, and nothing from then on. One read, and even one
 * HTTP/2 frame, can hold a watch's confirmation and its first events, so it decodes a byte at a time. Not thread-safe.
 */
final class WatchEventFilter {
    private final ConnectionDecoder decoder;

    /** The list to which the decoder's listener adds. The filter removes the events that it withholds. */
    private final List<TrafficEvent> decoded;

    /** An HTTP/2 frame waits here until it is complete, since it may have to be shortened. */
    private HeldFrame frame = new HeldFrame();

    private boolean isWithholding;

    WatchEventFilter(ConnectionDecoder decoder, List<TrafficEvent> decoded) {
        this.decoder = decoder;
        this.decoded = decoded;
    }

    /** Whether it has dropped or holds bytes, so that the node's next bytes must not bypass it. */
    boolean needsNextBytes() {
        return isWithholding || frame.size() > 0;
    }

    long retainedBytes() {
        return frame.size();
    }

    /** Decodes the bytes, and returns those that the client gets. */
    byte[] filter(byte[] bytes) {
        var passed = new ByteArrayOutputStream();
        int completeBytes = 0;
        for (int i = 0; i < bytes.length && !isWithholding; i++) {
            if (frame.size() > 0 || decoder.awaitsFrame()) {
                passed.writeBytes(addToFrame(bytes[i]));
                completeBytes = passed.size();
            } else {
                // A client of the gateway reads lines or chunks, so a message includes the line ends after it.
                boolean isLineEnd = completeBytes == passed.size() && (bytes[i] == '\r' || bytes[i] == '\n');
                passed.write(bytes[i]);
                if (decode(new byte[] {bytes[i]}) || isLineEnd) {
                    completeBytes = passed.size();
                }
            }
        }
        return Arrays.copyOf(passed.toByteArray(), isWithholding ? completeBytes : passed.size());
    }

    /** Returns what the client gets of the frame, which is nothing until the frame is complete. */
    private byte[] addToFrame(byte next) {
        frame.add(next);
        if (!frame.isComplete()) {
            return new byte[0];
        }
        var whole = frame;
        frame = new HeldFrame();
        if (whole.canBeSplit()) {
            return filterData(whole);
        }
        decode(whole.toBytes());
        return isWithholding ? new byte[0] : whole.toBytes();
    }

    /** A client acts only on complete frames, so the messages before an event get a frame of their own. */
    private byte[] filterData(HeldFrame data) {
        int completeBytes = 0;
        for (int i = 0; i < data.payloadLength() && !isWithholding; i++) {
            if (decode(data.sliceData(i, i + 1))) {
                completeBytes = i + 1;
            }
        }
        if (!isWithholding) {
            return data.toBytes();
        }
        return completeBytes == 0 ? new byte[0] : data.sliceData(0, completeBytes);
    }

    /** Returns whether these bytes complete a message that the client may get. */
    private boolean decode(byte[] bytes) {
        int before = decoded.size();
        decoder.readFromNode(bytes);
        var latest = decoded.subList(before, decoded.size());
        if (latest.stream().anyMatch(it -> it.kind() == Kind.WATCH_EVENTS)) {
            latest.clear();
            isWithholding = true;
        }
        return !latest.isEmpty();
    }
}
