package turtlelab.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.UrlSet;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.replica.ManualNodeTime;
import turtlelab.node.tls.PortTls;

/** Tests how a link detects that its peer is alive, and what it reports when it is not. */
final class PeerKeepaliveTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId OTHER = new MemberId(2);
    private static final ClusterId CLUSTER = new ClusterId(1);

    private final ManualNodeTime time = new ManualNodeTime();

    @Test
    void aReceiverOfBytesWithoutPingsSendsAPong() {
        var called = new EmbeddedChannel(new InboundConnection.KeepaliveSender(time));
        called.writeInbound(Unpooled.copyLong(1));
        assertThat(called.<ByteBuf>readOutbound())
                .as("there was time for a ping")
                .isNull();
        time.advance(Duration.ofSeconds(3));
        called.writeInbound(Unpooled.copyLong(1), Unpooled.copyLong(2));
        var caller = new EmbeddedChannel(FrameDecoder.forOutbound());
        caller.writeInbound(called.<ByteBuf>readOutbound());
        assertThat(caller.<PeerFrame>readInbound().kind()).isEqualTo(PeerFrame.Kind.PONG);
        assertThat(called.<ByteBuf>readOutbound()).as("once").isNull();
    }

    @Test
    void aLinkReportsItsTimeoutEvenWithManyPendingWrites() throws Exception {
        var local = new LocalPeer(CLUSTER, SELF, UrlSet.parse("http://127.0.0.1:1"), time, PortTls.NONE);
        try (var mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var network = new PeerTransport(local, new NoOpListener())) {
            network.membershipChanged(other(mute.getLocalPort()));
            try (var accepted = mute.accept()) {
                accepted.getOutputStream().write(handshakeResponse());
                eventually("the link is active", () -> network.activeFor(OTHER), Optional::isPresent);
                var much = List.of(Bytes.wrap(new byte[8 << 20]));
                network.send(OTHER, new RaftMessage.ForwardedCommands(SELF, OTHER, 1, 1, much));
                time.advance(Duration.ofSeconds(6));
                eventually("the link is inactive", () -> network.activeFor(OTHER), it -> it.isEmpty());
                assertThat(network.statuses().getFirst().problem()).isEqualTo("no response for 5 s");
            }
        }
    }

    private static Membership other(int port) {
        var members = new TreeMap<MemberId, Peer>();
        members.put(OTHER, new Peer(OTHER, List.of("http://127.0.0.1:" + port), false));
        return new Membership(members, Set.of());
    }

    private static byte[] handshakeResponse() {
        var welcome = new HandshakeResponse(HandshakeResponse.Status.ACCEPTED, CLUSTER, OTHER);
        var frame = FrameWriter.frame(UnpooledByteBufAllocator.DEFAULT, PeerFrame.Kind.GREETING, welcome::write);
        var bytes = new byte[frame.readableBytes()];
        frame.readBytes(bytes).release();
        return bytes;
    }

    private record NoOpListener() implements PeerListener {
        @Override
        public void received(RaftMessage message) {}

        @Override
        public void unreachable(MemberId peer) {}

        @Override
        public void pongReceived(MemberId peer, Duration roundTrip) {}

        @Override
        public void removed() {}
    }
}
