package turtlelab.node.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.UrlSet;
import turtlelab.node.base.concurrent.LogThrottle;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.engine.RaftTransport;
import turtlelab.node.consensus.runtime.EngineThread;
import turtlelab.node.member.PeerConnectivity;
import turtlelab.node.tls.AcceptedChannel;
import turtlelab.node.tls.AcceptedConnection;

/**
 * The Raft transport: one outgoing {@link PeerLink} to every other member for sending, and any
 * number of incoming connections for receiving. If a member that is not yet known here connects, a
 * link is opened to the URLs in its handshake.
 */
public final class PeerTransport implements RaftTransport, PeerConnectivity, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerTransport.class);
    private static final int MAX_UNKNOWN_PEERS = 32;
    private static final int READ_TIMEOUT_SECONDS = 15;
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);

    private final LocalPeer local;
    private final PeerListener listener;
    private final LogThrottle throttledLog;
    private final PeerLoop loop = PeerLoop.start();
    private final Map<MemberId, PeerLink> links = new ConcurrentHashMap<>();
    private final Map<MemberId, ChannelHandlerContext> inbound = new ConcurrentHashMap<>();
    private final InboundConnection.Listener acceptor = new Acceptor();
    private final OutboundConnection.Events events = new LinkEvents();
    private volatile Membership membership = Membership.EMPTY;
    private volatile boolean closed;

    public PeerTransport(LocalPeer local, PeerListener listener) {
        this.local = local;
        this.listener = listener;
        this.throttledLog = new LogThrottle(local.time());
    }

    /** The thread that serves the sockets; the engine may run on it. */
    public EngineThread thread() {
        return loop;
    }

    /** The bytes with which a member's stream begins. */
    public static byte[] magic() {
        return HandshakeRequest.magic();
    }

    /** Takes over an incoming connection. */
    public void accept(AcceptedConnection connection) throws IOException {
        if (closed) {
            throw new IOException("the peer port is closing");
        }
        var channel = AcceptedChannel.of(connection);
        channel.config().setOption(ChannelOption.TCP_NODELAY, true);
        channel.pipeline()
                .addLast(
                        new ReadTimeoutHandler(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS),
                        FrameDecoder.forInbound(),
                        new InboundConnection(local, acceptor));
        var _ = loop.sockets().register(channel);
    }

    @Override
    public void send(MemberId to, RaftMessage message) {
        var link = links.get(to);
        if (link != null) {
            link.send(message);
        }
    }

    @Override
    public synchronized void membershipChanged(Membership next) {
        membership = next;
        for (var peer : next.peers()) {
            if (!peer.id().equals(local.id())) {
                ensureLink(new PeerStatus.Address(peer.id(), UrlSet.of(peer.peerUrls())));
            }
        }
        for (var id : List.copyOf(links.keySet())) {
            if (next.removed().contains(id)) {
                removePeer(id);
            }
        }
    }

    void forEachTraffic(BiConsumer<MemberId, PeerTraffic> action) {
        links.forEach((id, link) -> action.accept(id, link.traffic()));
    }

    /** The status of every other member, sorted by ID. */
    public List<PeerStatus> statuses() {
        return links.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> entry.getValue().status())
                .toList();
    }

    @Override
    public Optional<Duration> activeFor(MemberId peer) {
        return Optional.ofNullable(links.get(peer))
                .flatMap(link -> link.status().activeFor());
    }

    @Override
    public synchronized void close() throws InterruptedException {
        closed = true;
        links.values().forEach(PeerLink::close);
        var open = new ArrayList<>(inbound.values());
        open.forEach(PeerTransport::disconnect);
        loop.close(CLOSE_TIMEOUT);
    }

    private void ensureLink(PeerStatus.Address address) {
        var known = links.get(address.id());
        if (closed || (known != null && known.urls().equals(address.urls()))) {
            return;
        }
        if (known != null) {
            known.close();
        }
        var link = new PeerLink(loop.sockets(), local, address, events);
        links.put(address.id(), link);
        link.start();
    }

    private void removePeer(MemberId id) {
        var link = links.remove(id);
        if (link != null) {
            link.close();
        }
        var connection = inbound.remove(id);
        if (connection != null) {
            disconnect(connection);
        }
    }

    private static void disconnect(ChannelHandlerContext connection) {
        var _ = connection.close();
    }

    /** Opens a link to a member of this cluster that this node does not know yet. */
    private synchronized void linkUnknownPeer(HandshakeRequest request) {
        var urls = request.senderUrls();
        var unknown = links.size() - membership.members().size();
        if (!links.containsKey(request.sender()) && unknown < MAX_UNKNOWN_PEERS && !urls.isEmpty()) {
            ensureLink(new PeerStatus.Address(request.sender(), urls));
        }
    }

    /** A listener that validates and tracks incoming connections. */
    private final class Acceptor implements InboundConnection.Listener {
        @Override
        public HandshakeResponse.Status onHandshake(HandshakeRequest request, ChannelHandlerContext connection) {
            var status = status(request);
            if (status == HandshakeResponse.Status.ACCEPTED) {
                admit(request, connection);
            }
            return status;
        }

        private HandshakeResponse.Status status(HandshakeRequest request) {
            if (request.version() != HandshakeRequest.VERSION) {
                return HandshakeResponse.Status.OTHER_VERSION;
            }
            if (!request.cluster().equals(local.cluster())) {
                throttledLog.warn("request cluster ID mismatch (got %s want %s) from member %s"
                        .formatted(request.cluster(), local.cluster(), request.sender()));
                return HandshakeResponse.Status.OTHER_CLUSTER;
            }
            if (!request.receiver().equals(local.id()) || request.sender().equals(local.id())) {
                throttledLog.warn("request member ID mismatch (got %s want %s) from member %s"
                        .formatted(request.receiver(), local.id(), request.sender()));
                return HandshakeResponse.Status.OTHER_MEMBER;
            }
            if (membership.removed().contains(request.sender())) {
                throttledLog.warn("rejected member %s: it was removed".formatted(request.sender()));
                return HandshakeResponse.Status.REMOVED;
            }
            return HandshakeResponse.Status.ACCEPTED;
        }

        private void admit(HandshakeRequest request, ChannelHandlerContext connection) {
            var earlier = inbound.put(request.sender(), connection);
            if (earlier != null) {
                disconnect(earlier);
            }
            connection.channel().closeFuture().addListener(_ -> inbound.remove(request.sender(), connection));
            if (!membership.contains(request.sender())) {
                linkUnknownPeer(request);
            }
        }

        @Override
        public void received(RaftMessage message, int bytes) {
            var link = links.get(message.from());
            if (link != null) {
                link.traffic().receivedBytes().add(bytes);
            }
            listener.received(message);
        }

        @Override
        public void dropped(ChannelHandlerContext connection, String why) {
            var from = connection.channel().remoteAddress() instanceof InetSocketAddress address
                    ? address.getAddress().getHostAddress()
                    : "nowhere";
            throttledLog.warn("closed the connection from %s: %s".formatted(from, why));
        }
    }

    /** A listener that logs link events and passes them to the node. */
    private final class LinkEvents implements OutboundConnection.Events {
        @Override
        public void connected(PeerStatus.Address peer) {
            LOG.info("peer {} became active", peer.id());
        }

        @Override
        public void lost(PeerStatus.Address peer, boolean wasActive, String problem) {
            if (wasActive) {
                LOG.warn("peer {} became inactive ({})", peer.id(), problem);
                listener.unreachable(peer.id());
            } else if (problem.contains("tls: ") || problem.contains("certificate")) {
                throttledLog.warn("cannot connect to peer %s at %s: %s".formatted(peer.id(), peer.urls(), problem));
            }
        }

        @Override
        public void pongReceived(PeerStatus.Address peer, Duration roundTrip) {
            listener.pongReceived(peer.id(), roundTrip);
        }

        @Override
        public void refused(PeerStatus.Address peer, ClusterId itsCluster, MemberId itsId) {
            var mismatch = itsCluster.equals(local.cluster())
                    ? "member ID mismatch: at %s is %s, not %s".formatted(peer.urls(), itsId, peer.id())
                    : "cluster ID mismatch: peer[%s]=%s, local=%s".formatted(itsId, itsCluster, local.cluster());
            throttledLog.warn("request sent was ignored (" + mismatch + ")");
        }

        @Override
        public void removed() {
            listener.removed();
        }
    }
}
