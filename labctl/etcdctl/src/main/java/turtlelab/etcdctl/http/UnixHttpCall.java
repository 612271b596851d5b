package turtlelab.etcdctl.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import turtlelab.common.base.SocketUrl;

/**
 * An HTTP request over a Unix socket, which neither JDK client supports. It uses HTTP/1.0, so the
 * response is not chunked and ends with the connection.
 */
final class UnixHttpCall {
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})");
    private static final Pattern INDEX = Pattern.compile("(?im)^X-Etcd-Index: *([0-9]{1,18})");
    private static final Duration FOR_EVER = Duration.ofDays(365);
    private static final String END = "\r\n";
    private static final int MAX_HEADER_BYTES = 64 << 10;

    private final HttpTransport transport;
    private final String endpoint;
    private final SocketUrl url;
    private volatile @Nullable SocketChannel channel;
    private volatile boolean timedOut;

    private interface Step<T> {
        T take() throws IOException;
    }

    UnixHttpCall(HttpTransport transport, String endpoint) {
        this.transport = transport;
        this.endpoint = endpoint;
        this.url = SocketUrl.parse(endpoint).orElseThrow();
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
            var opened = SocketChannel.open(StandardProtocolFamily.UNIX);
            channel = opened;
            if (timedOut) disconnect();
            opened.connect(url.address());
            var plain = new ChannelSocket(opened);
            return url.secure() ? secured(plain) : plain;
        } catch (IOException e) {
            throw NoReplyException.notConnected(url, timedOut ? new IOException("i/o timeout") : e);
        }
    }

    private Socket secured(Socket plain) throws IOException {
        var sockets = transport.tls().context().getSocketFactory();
        var socket = (SSLSocket) sockets.createSocket(plain, url.host(), 0, true);
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private String text(V2HttpRequest request) {
        var text = new StringBuilder(request.method() + " " + request.path() + " HTTP/1.0" + END);
        text.append("Host: " + url.host() + END);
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
