package turtlelab.labctl.fault.traffic;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * A decoder of one connection in any protocol. If it cannot follow the bytes, it says so once and ignores the rest. Not
 * thread-safe.
 */
final class ConnectionDecoder {
    private static final byte TLS_HANDSHAKE = 0x16;

    private final CallDecoder.Listener listener;

    /** What either side has sent before the protocol is known. An HTTP/2 server may speak first. */
    private ByteString earlyRequest = ByteString.EMPTY;

    private ByteString earlyResponse = ByteString.EMPTY;
    private Optional<ProtocolDecoder> protocol = Optional.empty();
    private boolean hasStopped;

    ConnectionDecoder(CallDecoder.Listener listener) {
        this.listener = listener;
    }

    void readFromClient(byte[] bytes) {
        if (protocol.isPresent() || hasStopped) {
            decode(it -> it.readFromClient(bytes));
            return;
        }
        earlyRequest = earlyRequest.concat(ByteString.copyFrom(bytes));
        if (earlyRequest.byteAt(0) == TLS_HANDSHAKE) {
            stop("it uses TLS");
        } else if (earlyRequest.size() >= 3) {
            boolean isHttp2 = earlyRequest.startsWith(ByteString.copyFromUtf8("PRI"));
            protocol = Optional.of(isHttp2 ? new Http2Decoder(listener) : new Http1Decoder(listener));
            readFromClient(earlyRequest.toByteArray());
            readFromNode(earlyResponse.toByteArray());
            discardEarlyBytes();
        }
    }

    void readFromNode(byte[] bytes) {
        if (protocol.isPresent() || hasStopped) {
            decode(it -> it.readFromNode(bytes));
        } else {
            earlyResponse = earlyResponse.concat(ByteString.copyFrom(bytes));
        }
    }

    private void decode(Consumer<ProtocolDecoder> read) {
        try {
            protocol.ifPresent(read);
        } catch (RuntimeException _) { // its message could quote a password
            stop("it is not plain HTTP or gRPC");
        }
    }

    /** Frees its memory, and notes the reason. */
    void stop(String reason) {
        hasStopped = true;
        protocol = Optional.empty();
        discardEarlyBytes();
        listener.onEvent(TrafficEvent.of(Kind.UNDECODED, "the connection is passed on undecoded, since " + reason));
    }

    private void discardEarlyBytes() {
        earlyRequest = ByteString.EMPTY;
        earlyResponse = ByteString.EMPTY;
    }

    Collection<CallDecoder> calls() {
        return protocol.map(ProtocolDecoder::calls).orElse(List.of());
    }

    boolean awaitsMemberList() {
        return protocol.filter(ProtocolDecoder::awaitsMemberList).isPresent();
    }

    boolean awaitsFrame() {
        return protocol.filter(ProtocolDecoder::awaitsFrame).isPresent();
    }

    long retainedBytes() {
        return earlyResponse.size()
                + protocol.map(ProtocolDecoder::retainedBytes).orElse(0L)
                + calls().stream().mapToLong(CallDecoder::retainedBytes).sum();
    }
}
