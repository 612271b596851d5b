package turtlelab.node.listener.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.VirtualThreads;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.listener.admission.ConnectionLimit;
import turtlelab.node.tls.AcceptedConnection;
import turtlelab.node.tls.TlsConnection;

/**
 * A Jetty connector for connections that were accepted, and possibly partly read, elsewhere. It has
 * no listening socket.
 */
final class HandoffConnector extends AbstractConnector {
    private static final int CONNECTION_BYTES = 4 * 1024;

    private final Selection selection;
    private final HeapAccount headerMemory = HeapTotal.OF_PROCESS.openAccount(HeapShares.HEADERS);
    private final ConnectionLimit connections = new ConnectionLimit(CONNECTION_BYTES);

    HandoffConnector(Server server, HttpConfiguration http) {
        super(server, null, null, null, 0, new GoFraming.Connections(http));
        this.selection = new Selection(getExecutor());
        addBean(selection, true);
        http.setRequestHeaderSize(HeaderBudget.MAX_BYTES);
        http.addCustomizer(HandoffConnector::closeIfLargeHeaders);
    }

    /** Closes a connection that holds header budget after its response. */
    private static Request closeIfLargeHeaders(Request request, HttpFields.Mutable responseHeaders) {
        var end = request.getConnectionMetaData().getConnection().getEndPoint();
        if (end instanceof PrefixEndPoint ours && ours.headerBudget.hasReservation()) {
            responseHeaders.put(HttpFields.CONNECTION_CLOSE);
        }
        return request;
    }

    /** Takes a connection in non-blocking mode, with what was read of it. */
    void adopt(AcceptedConnection accepted) throws IOException {
        connections.check();
        selection.accept(accepted.socket(), accepted);
    }

    @Override
    protected void accept(int acceptor) {
        throw new IllegalStateException("it has no acceptors");
    }

    @Override
    public Object getTransport() {
        return this;
    }

    /** One selector, and end points that begin with the bytes read before. */
    private final class Selection extends SelectorManager {
        Selection(Executor executor) {
            super(executor, HandoffConnector.this.getScheduler(), 1);
        }

        @Override
        protected EndPoint newEndPoint(SelectableChannel channel, ManagedSelector selector, SelectionKey key) {
            var endPoint = new PrefixEndPoint(HandoffConnector.this, (SocketChannel) channel, selector, key);
            endPoint.setIdleTimeout(getIdleTimeout());
            return endPoint;
        }

        @Override
        public Connection newConnection(SelectableChannel channel, EndPoint endPoint, Object attachment) {
            return getDefaultConnectionFactory().newConnection(HandoffConnector.this, endPoint);
        }

        @Override
        protected void endPointOpened(EndPoint endPoint) {
            super.endPointOpened(endPoint);
            onEndPointOpened(endPoint);
            connections.add(((PrefixEndPoint) endPoint).tls.isPresent());
        }

        @Override
        protected void endPointClosed(EndPoint endPoint) {
            connections.remove(((PrefixEndPoint) endPoint).tls.isPresent());
            onEndPointClosed(endPoint);
            super.endPointClosed(endPoint);
        }
    }

    /** An end point that first replays the bytes already read from its socket. */
    static final class PrefixEndPoint extends SocketChannelEndPoint {
        private static final int READ_AHEAD_BYTES = 4096;

        private final Executor executor;
        private final HeaderBudget headerBudget;
        private final Optional<TlsConnection> tls;
        private @Nullable ByteBuffer prefix;

        PrefixEndPoint(HandoffConnector connector, SocketChannel channel, ManagedSelector selector, SelectionKey key) {
            super(channel, selector, key, connector.getScheduler());
            this.executor = Objects.requireNonNullElse(
                    VirtualThreads.getVirtualThreadsExecutor(connector.getExecutor()), connector.getExecutor());
            this.headerBudget = new HeaderBudget(connector.headerMemory);
            var accepted = (AcceptedConnection) key.attachment();
            this.prefix = accepted.prefix();
            this.tls = accepted.tls();
        }

        @Override
        public int fill(ByteBuffer buffer) throws IOException {
            if (getConnection() instanceof HttpConnection http
                    && http.getParser().inHeaderState()
                    && !headerBudget.mayGrow(http.getParser().getHeaderLength())) {
                close();
                return -1;
            }
            var replayed = prefix;
            if (replayed == null) {
                return read(buffer);
            }
            int count = BufferUtil.append(buffer, replayed);
            if (!replayed.hasRemaining()) {
                prefix = null;
            }
            return count;
        }

        /**
         * Polls for a disconnect, keeping any received bytes for the next read. No other thread may
         * be reading.
         */
        boolean isDisconnected() {
            if (prefix != null) {
                return false;
            }
            var early = BufferUtil.allocate(READ_AHEAD_BYTES);
            try {
                if (read(early) < 0) {
                    return true;
                }
            } catch (IOException _) {
                return true;
            }
            if (early.hasRemaining()) {
                prefix = early;
            }
            return false;
        }

        Optional<TlsConnection> tls() {
            return tls;
        }

        private int read(ByteBuffer buffer) throws IOException {
            if (tls.isEmpty()) {
                return super.fill(buffer);
            }
            int position = BufferUtil.flipToFill(buffer);
            int count;
            try {
                count = isInputShutdown() ? -1 : tls.get().read(buffer);
            } catch (IOException _) { // Jetty also treats a socket error as end of input
                count = -1;
            } finally {
                BufferUtil.flipToFlush(buffer, position);
            }
            if (count > 0) {
                notIdle();
            } else if (count < 0) {
                shutdownInput();
            }
            return count;
        }

        @Override
        public void write(Callback callback, ByteBuffer... buffers) {
            super.write(callback, GoFraming.completed(getConnection(), buffers));
        }

        @Override
        public boolean flush(ByteBuffer... buffers) throws IOException {
            if (tls.isEmpty()) {
                return super.flush(buffers);
            }
            try {
                notIdle();
                return tls.get().write(buffers);
            } catch (IOException e) {
                throw new EofException(e);
            }
        }

        @Override
        protected void doShutdownOutput() {
            tls.ifPresent(TlsConnection::closeOutbound);
            super.doShutdownOutput();
        }

        @Override
        public void onClose(Throwable cause) {
            headerBudget.release();
            super.onClose(cause);
        }

        @Override
        protected void needsFillInterest() {
            if (prefix == null && tls.filter(TlsConnection::hasBufferedData).isEmpty()) {
                super.needsFillInterest();
            } else {
                executor.execute(() -> getFillInterest().fillable());
            }
        }
    }
}
