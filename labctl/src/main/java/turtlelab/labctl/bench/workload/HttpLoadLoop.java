package turtlelab.labctl.bench.workload;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.common.tls.Tls;

/**
 * A closed-loop HTTP load generator with one connection per client. Clients share one event loop
 * and do minimal work, so that the engine is what is measured.
 */
final class HttpLoadLoop implements AutoCloseable {

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
    private static final long ERROR_BACKOFF_MILLIS = 10;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final V2Workload load;
    private final Tls tls;
    private final List<URI> urls;
    private final long lengthNanos;
    private final BenchHistogram benchHistogram = new BenchHistogram();
    private final AtomicLong started = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();
    private final CountDownLatch done;
    private long start;

    /**
     * Creates the clients of this workload.
     *
     * @param targets the nodes, to which clients connect round-robin
     */
    HttpLoadLoop(V2Workload load, BenchTargets targets, Duration length) {
        this.load = load;
        this.tls = targets.tls();
        this.urls = targets.urls().stream().map(URI::create).toList();
        this.lengthNanos = length.toNanos();
        this.done = new CountDownLatch(load.clients());
    }

    /** Sends requests for the configured time, then waits for the outstanding responses. */
    LoadResult run() throws InterruptedException {
        start = System.nanoTime();
        for (int i = 0; i < load.clients(); i++) {
            new Client(urls.get(i % urls.size())).connect();
        }
        if (!done.await(lengthNanos + 2 * CALL_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
            errors.incrementAndGet();
        }
        return LoadResult.of(benchHistogram, System.nanoTime() - start, errors.get());
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(CALL_TIMEOUT.toMillis());
    }

    /** One client, which reconnects after an error. Confined to the event loop. */
    private final class Client {

        private final URI node;
        private long sent;
        private long attempts;

        Client(URI node) {
            this.node = node;
        }

        /** Adds TLS if the node's URL requires it. */
        void secure(Channel channel) {
            if (Tls.isHttps(node.toString())) {
                var engine = tls.context().createSSLEngine(node.getHost(), node.getPort());
                engine.setUseClientMode(true);
                channel.pipeline().addLast(new SslHandler(engine));
            }
        }

        void connect() {
            var _ = new Bootstrap()
                    .group(loop)
                    .channel(NioSocketChannel.class)
                    .option(ChannelOption.TCP_NODELAY, true)
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Math.toIntExact(CALL_TIMEOUT.toMillis()))
                    .handler(new Pipeline(this))
                    .connect(node.getHost(), node.getPort())
                    .addListener((ChannelFuture connected) -> begin(connected));
        }

        private void begin(ChannelFuture connected) {
            if (connected.isSuccess()) {
                next(connected.channel());
            } else {
                attempts++;
                failed();
            }
        }

        void next(Channel channel) {
            sent = System.nanoTime();
            if (isOver()) {
                done.countDown();
                sent = 0;
                var _ = channel.close();
            } else {
                attempts++;
                var _ = channel.writeAndFlush(load.request(started.getAndIncrement(), node.getAuthority()));
            }
        }

        private boolean isOver() {
            return attempts >= BenchWorkload.MIN_REQUESTS && System.nanoTime() - start >= lengthNanos;
        }

        void onResponse(int status) {
            if (load.isSuccess(status)) {
                benchHistogram.add(System.nanoTime() - sent);
            } else {
                errors.incrementAndGet();
            }
        }

        void disconnected() {
            if (sent != 0) {
                failed();
            }
        }

        private void failed() {
            errors.incrementAndGet();
            if (isOver()) {
                done.countDown();
            } else {
                var _ = loop.schedule(this::connect, ERROR_BACKOFF_MILLIS, TimeUnit.MILLISECONDS);
            }
        }
    }

    /** The handlers of a connection. */
    private static final class Pipeline extends ChannelInitializer<Channel> {

        private final Client client;

        Pipeline(Client client) {
            this.client = client;
        }

        @Override
        protected void initChannel(Channel channel) {
            client.secure(channel);
            channel.pipeline()
                    .addLast(new HttpClientCodec())
                    .addLast(new ReadTimeoutHandler(CALL_TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .addLast(new ResponseHandler(client));
        }
    }

    private static final class ResponseHandler extends SimpleChannelInboundHandler<HttpObject> {

        private final Client client;
        private int status;

        ResponseHandler(Client client) {
            this.client = client;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
            if (part instanceof HttpResponse response) {
                status = response.status().code();
            }
            if (part instanceof LastHttpContent) {
                client.onResponse(status);
                client.next(context.channel());
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            client.disconnected();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            var _ = context.close(); // the disconnect counts as an error
        }
    }
}
