package turtlelab.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.UrlSet;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.tls.AcceptedConnection;
import turtlelab.node.tls.PortTls;

/** A member with its own loopback peer port that records what it receives. */
final class TestPeer implements PeerListener, AutoCloseable {
    final BlockingQueue<RaftMessage> heard = new LinkedBlockingQueue<>();
    final BlockingQueue<String> notices = new LinkedBlockingQueue<>();
    final BlockingQueue<Duration> roundTrips = new LinkedBlockingQueue<>();
    private final ServerSocketChannel socket;
    private final PeerTransport transport;
    private final MemberId id;
    private final Thread acceptor = Thread.ofVirtual().unstarted(this::accept);

    private TestPeer(ServerSocketChannel socket, ClusterId cluster, MemberId id) throws IOException {
        this.socket = socket;
        this.id = id;
        this.transport = new PeerTransport(
                new LocalPeer(cluster, id, UrlSet.parse(url()), TimeSource.SYSTEM, PortTls.NONE), this);
    }

    static TestPeer open(long cluster, long id) throws IOException {
        return open(cluster, id, 0);
    }

    static TestPeer open(long cluster, long id, int port) throws IOException {
        var socket = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        var opened = new TestPeer(socket, new ClusterId(cluster), new MemberId(id));
        opened.acceptor.start();
        return opened;
    }

    PeerTransport transport() {
        return transport;
    }

    MemberId id() {
        return id;
    }

    int port() throws IOException {
        return address().getPort();
    }

    InetSocketAddress address() throws IOException {
        return (InetSocketAddress) socket.getLocalAddress();
    }

    String url() throws IOException {
        return "http://" + address().getHostString() + ":" + address().getPort();
    }

    Peer asPeer() throws IOException {
        return new Peer(id, List.of(url()), false);
    }

    void send(MemberId to, long term) {
        transport.send(to, new RaftMessage.TimeoutNow(id, to, term));
    }

    /** The term of the next message that comes in; -1 when none comes in time. */
    long nextTerm() throws InterruptedException {
        var message = heard.poll(TestTimeouts.seconds(20), TimeUnit.SECONDS);
        return message == null ? -1 : message.term();
    }

    @Override
    public void received(RaftMessage message) {
        heard.add(message);
    }

    @Override
    public void unreachable(MemberId peer) {
        notices.add("unreachable " + peer);
    }

    @Override
    public void pongReceived(MemberId peer, Duration roundTrip) {
        roundTrips.add(roundTrip);
    }

    @Override
    public void removed() {
        notices.add("removed");
    }

    private void accept() {
        try {
            while (true) {
                var accepted = socket.accept();
                accepted.configureBlocking(false);
                transport.accept(new AcceptedConnection(accepted, ByteBuffer.allocate(0)));
            }
        } catch (ClosedChannelException _) {
            // The test is over.
        } catch (IOException e) {
            notices.add(e.toString());
        }
    }

    @Override
    public void close() throws Exception {
        socket.close();
        assertThat(acceptor.join(TestTimeouts.ofSeconds(20)))
                .as("the port is free again")
                .isTrue();
        transport.close();
    }
}
