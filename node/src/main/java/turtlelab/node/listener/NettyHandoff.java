package turtlelab.node.listener;

import io.netty.channel.AbstractServerChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.listener.admission.ConnectionLimit;
import turtlelab.node.tls.AcceptedChannel;
import turtlelab.node.tls.AcceptedConnection;

/**
 * A Netty server channel that never listens: its connections are handed in. Give it to a Netty
 * server as its channel, start the server, then use it as the {@link ConnectionReceiver} of a
 * {@link ProtocolRoute}.
 */
public final class NettyHandoff extends AbstractServerChannel implements ConnectionReceiver {
    private static final int CONNECTION_BYTES = 8 * 1024;

    private final ChannelConfig config = new DefaultChannelConfig(this);
    private final Consumer<Channel> onConnect;
    private volatile @Nullable SocketAddress bound;
    private volatile boolean open = true;
    private final ConnectionLimit connections = new ConnectionLimit(CONNECTION_BYTES);

    /**
     * @param onConnect called for each connection after its handlers are added, before the first
     *     read
     */
    public NettyHandoff(Consumer<Channel> onConnect) {
        this.onConnect = onConnect;
    }

    @Override
    public void accept(AcceptedConnection connection) throws IOException {
        if (!isActive()) {
            throw new IOException("the server behind this port is not running");
        }
        connections.check();
        try {
            eventLoop().execute(() -> adopt(connection));
        } catch (RejectedExecutionException e) {
            throw new IOException("the server behind this port is stopping", e);
        }
    }

    private void adopt(AcceptedConnection connection) {
        var channel = AcceptedChannel.of(this, connection, onConnect);
        boolean hasTls = connection.tls().isPresent();
        connections.add(hasTls);
        var _ = channel.closeFuture().addListener(_ -> connections.remove(hasTls));
        pipeline().fireChannelRead(channel);
        pipeline().fireChannelReadComplete();
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return bound;
    }

    @Override
    protected void doBind(SocketAddress address) {
        bound = address;
    }

    @Override
    protected void doClose() {
        open = false;
    }

    @Override
    protected void doBeginRead() {
        // Connections are handed in, not read from a socket.
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isActive() {
        return open && bound != null;
    }
}
