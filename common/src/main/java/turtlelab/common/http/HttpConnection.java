package turtlelab.common.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import turtlelab.common.base.Clock;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.SocketUrl;
import turtlelab.common.base.UrlAuthority;
import turtlelab.common.tls.Tls;

/**
 * One HTTP/1.1 connection, without a proxy, redirects or retries. It uses HttpCore because the
 * JDK's clients resend requests on their own, and support neither Unix sockets nor host names with
 * an underscore. Only {@link #close} is thread-safe.
 */
public final class HttpConnection implements AutoCloseable {
    /** The timeout of a wait that only an interrupt or {@link #close} ends. */
    public static final Duration UNLIMITED = Duration.ofDays(36_500);

    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(16 << 10)
            .setMaxHeaderCount(100)
            .build();

    private final DefaultBHttpClientConnection protocol = new DefaultBHttpClientConnection(LIMITS);
    private final ChannelSocket socket;
    private boolean reusable;

    private HttpConnection(ChannelSocket socket) {
        this.socket = socket;
    }

    /** Connects to the server of an HTTP, HTTPS or Unix socket URL. No request is sent yet. */
    public static HttpConnection open(String url, Tls tls, Duration connectTimeout, Duration handshakeTimeout)
            throws IOException {
        var unix = SocketUrl.parse(url);
        var server = unix.isPresent() ? new UrlAuthority(unix.get().host(), 0) : server(url);
        var address = unix.isPresent()
                ? unix.get().address()
                : new InetSocketAddress(InetAddress.getByName(server.host()), server.port());
        var socket = new ChannelSocket(
                unix.isPresent() ? SocketChannel.open(StandardProtocolFamily.UNIX) : SocketChannel.open(),
                Clock.SYSTEM);
        try {
            socket.limit(connectTimeout);
            socket.connect(address);
            socket.limit(handshakeTimeout);
            var connection = new HttpConnection(socket);
            boolean secure = unix.map(SocketUrl::secure).orElse(Tls.isHttps(url));
            connection.protocol.bind(secure ? handshake(socket, server, tls) : socket);
            return connection;
        } catch (IOException | RuntimeException e) {
            if (DebugLog.isOn()) {
                DebugLog.trace("connect %s -> %s".formatted(url, e));
            }
            socket.close();
            throw e;
        }
    }

    /** The host and port to connect to. */
    static UrlAuthority server(String url) throws IOException {
        var uri = parse(url);
        var given = UrlAuthority.of(uri);
        if (given.host().isEmpty()
                || given.port() > 0xffff
                || !String.valueOf(uri.getScheme()).matches("(?i)https?")) {
            throw new MalformedURLException("not an HTTP address: " + url);
        }
        int standard = Tls.isHttps(url) ? 443 : 80;
        return new UrlAuthority(given.host().replaceAll("[\\[\\]]", ""), given.port() < 0 ? standard : given.port());
    }

    private static URI parse(String url) throws IOException {
        try {
            return new URI(new URI(url).toASCIIString());
        } catch (URISyntaxException _) {
            throw new MalformedURLException("not an HTTP address: " + url);
        }
    }

    private static Socket handshake(Socket plain, UrlAuthority server, Tls tls) throws IOException {
        var sockets = tls.context().getSocketFactory();
        var socket = (SSLSocket) sockets.createSocket(plain, server.host(), server.port(), true);
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** Sends a request once, and waits for the response's headers. */
    public Response send(SimpleHttp.Request request, Duration timeout) throws IOException {
        try {
            var response = exchange(request, timeout);
            trace(request, response.status());
            return response;
        } catch (IOException e) {
            trace(request, e);
            throw e;
        }
    }

    /** Bodies and headers are left out, since they hold passwords, tokens and the user's data. */
    private static void trace(SimpleHttp.Request request, Object outcome) {
        if (DebugLog.isOn()) {
            DebugLog.trace("%s %s -> %s".formatted(request.method(), request.url(), outcome));
        }
    }

    private Response exchange(SimpleHttp.Request request, Duration timeout) throws IOException {
        var message = encode(request);
        socket.limit(timeout);
        try {
            protocol.sendRequestHeader(message);
            protocol.sendRequestEntity(message);
            protocol.flush();
            var response = protocol.receiveResponseHeader();
            if (MessageSupport.canResponseHaveBody(request.method(), response)) {
                protocol.receiveResponseEntity(response);
            }
            reusable = DefaultConnectionReuseStrategy.INSTANCE.keepAlive(message, response, HttpCoreContext.create());
            return new Response(response);
        } catch (NoHttpResponseException e) {
            throw new IOException("connection closed without a response", e);
        } catch (HttpException e) {
            throw new IOException("the response is not HTTP", e);
        }
    }

    private static BasicClassicHttpRequest encode(SimpleHttp.Request request) throws IOException {
        var url = parse(request.url());
        var path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        var query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        var message = new BasicClassicHttpRequest(request.method(), null, null, path + query);
        message.setHeader("Host", url.getRawAuthority().replaceFirst(".*@", ""));
        if (!request.token().isEmpty()) {
            message.setHeader("Authorization", request.token());
        }
        if (!request.contentType().isEmpty()) {
            message.setHeader("Content-Type", request.contentType());
        }
        if (!request.method().equals("GET") || !request.body().isEmpty()) {
            var body = request.body().getBytes(UTF_8);
            message.setHeader("Content-Length", body.length);
            message.setEntity(new ByteArrayEntity(body, null));
        }
        return message;
    }

    /** Whether another request may follow the last response, which must have been read whole. */
    boolean isReusable() {
        return reusable && !socket.isStale();
    }

    @Override
    public void close() {
        socket.close();
    }

    /** A response whose headers have arrived. */
    public final class Response {
        private final ClassicHttpResponse message;

        private Response(ClassicHttpResponse message) {
            this.message = message;
        }

        public int status() {
            return message.getCode();
        }

        /** Empty if absent. */
        public String header(String name) {
            var header = message.getFirstHeader(name);
            return header == null ? "" : header.getValue();
        }

        /** The body, with a timeout for each read. Closing it closes the connection. */
        public InputStream body(Duration timeout) throws IOException {
            var entity = message.getEntity();
            return new FilterInputStream(entity == null ? InputStream.nullInputStream() : entity.getContent()) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    socket.limit(timeout);
                    return super.read(bytes, offset, length);
                }

                @Override
                public void close() {
                    socket.close();
                }
            };
        }
    }
}
