package turtlelab.etcdctl.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import turtlelab.common.base.SocketUrl;
import turtlelab.common.base.UrlAuthority;
import turtlelab.common.tls.Tls;

/**
 * An HTTP request that the JDK's clients cannot send: over a Unix socket, or to a host name with an
 * underscore. It uses HTTP/1.0, so the response is not chunked and ends with the connection.
 */
final class SocketHttpCall {
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})");
    private static final Pattern INDEX = Pattern.compile("(?im)^X-Etcd-Index: *([0-9]{1,18})");
    private static final Duration FOR_EVER = Duration.ofDays(365);
    private static final String END = "\r\n";
    private static final int MAX_HEADER_BYTES = 64 << 10;

    private final HttpTransport transport;
    private final String endpoint;
    private final Optional<SocketUrl> unix;
    private volatile @Nullable SocketChannel channel;
    private volatile boolean timedOut;

    private interface Step<T> {
        T take() throws IOException;
    }

    SocketHttpCall(HttpTransport transport, String endpoint) {
        this.transport = transport;
        this.endpoint = endpoint;
        this.unix = SocketUrl.parse(endpoint);
    }

    static boolean isNeededFor(String endpoint) {
        return SocketUrl.parse(endpoint).isPresent() || URI.create(endpoint).getHost() == null;
    }

    /** Reads the whole response within the transport's timeout. */
    V2Reply send(V2HttpRequest request) throws NoReplyException {
        return withTimeout(() -> exchange(request).reply());
    }

    /** Reads the headers within the transport's timeout; the body has none. */
    V2StreamingReply open(V2HttpRequest request) throws NoReplyException {
        return withTimeout(() -> exchange(request));
    }

    private <T> T withTimeout(Step<T> step) throws NoReplyException {
        var limit = transport.timeout().isPositive() ? transport.timeout() : FOR_EVER;
        var alarm =
                ForkJoinPool.commonPool()
                        .schedule(this::giveUp, limit.toNanos(), TimeUnit.NANOSECONDS);
        try {
            return step.take();
        } catch (IOException e) {
            disconnect();
            if (e instanceof NoReplyException none && !none.wasSent()) throw none;
            throw timedOut ? NoReplyException.timedOut(endpoint) : NoReplyException.eof();
        } finally {
            alarm.cancel(false);
        }
    }

    private void giveUp() {
        timedOut = true;
        disconnect();
    }

    private void disconnect() {
        var open = channel;
        try {
            if (open != null) open.close();
        } catch (IOException _) { // it is gone either way
            return;
        }
    }

    private V2StreamingReply exchange(V2HttpRequest request) throws IOException {
        var socket = connect();
        socket.getOutputStream().write(text(request).getBytes(UTF_8));
        var response = new BufferedInputStream(socket.getInputStream());
        var headers = headers(response);
        var status = STATUS.matcher(headers);
        if (!status.lookingAt()) throw new IOException("no HTTP");
        var index = INDEX.matcher(headers);
        return new V2StreamingReply(
                Integer.parseInt(status.group(1)),
                index.find() ? Long.parseLong(index.group(1)) : 0,
                response);
    }

    private Socket connect() throws NoReplyException {
        try {
            var opened =
                    unix.isPresent()
                            ? SocketChannel.open(StandardProtocolFamily.UNIX)
                            : SocketChannel.open();
            channel = opened;
            if (timedOut) disconnect();
            opened.connect(unix.isPresent() ? unix.get().address() : tcpAddress());
            var plain = new ChannelSocket(opened);
            return unix.map(SocketUrl::secure).orElse(Tls.isHttps(endpoint))
                    ? secured(plain)
                    : plain;
        } catch (IOException e) {
            var cause = timedOut ? new IOException("i/o timeout") : e;
            throw unix.isPresent()
                    ? NoReplyException.notConnected(unix.get(), cause)
                    : NoReplyException.notConnected(URI.create(endpoint), cause);
        }
    }

    private InetSocketAddress tcpAddress() throws UnknownHostException {
        int port = UrlAuthority.of(URI.create(endpoint)).port();
        int standard = Tls.isHttps(endpoint) ? 443 : 80;
        return new InetSocketAddress(InetAddress.getByName(host()), port < 0 ? standard : port);
    }

    private String host() {
        return unix.map(SocketUrl::host)
                .orElseGet(() -> UrlAuthority.of(URI.create(endpoint)).host());
    }

    private Socket secured(Socket plain) throws IOException {
        var sockets = transport.tls().context().getSocketFactory();
        var socket = (SSLSocket) sockets.createSocket(plain, host(), 0, true);
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private String text(V2HttpRequest request) {
        var text = new StringBuilder(request.method() + " " + request.path() + " HTTP/1.0" + END);
        text.append("Host: " + host() + END);
        transport.authorization().ifPresent(it -> text.append("Authorization: " + it + END));
        if (!request.type().isEmpty()) text.append("Content-Type: " + request.type() + END);
        text.append("Content-Length: " + request.body().getBytes(UTF_8).length + END);
        return text + END + request.body();
    }

    private static String headers(InputStream response) throws IOException {
        var headers = new StringBuilder();
        while (headers.indexOf(END + END, headers.length() - 2 * END.length()) < 0) {
            int next = response.read();
            if (next < 0 || headers.length() > MAX_HEADER_BYTES) throw new EOFException();
            headers.append((char) next);
        }
        return headers.toString();
    }
}
