package turtlelab.ctl.wire;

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
import turtlelab.join.base.SocketUrl;

/**
 * An HTTP request over a Unix socket, which neither JDK client supports. It uses HTTP/1.0, so the response is not chunked and ends with the connection.
 */
final class SocketCall {
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})");
    private static final Pattern INDEX = Pattern.compile("(?im)^X-Etcd-Index: *([0-9]{1,18})");
    private static final Duration FOR_EVER = Duration.ofDays(365);
    private static final String END = "\r\n";
    private static final int LONGEST_HEAD = 64 << 10;

    private final Wire wire;
    private final String endpoint;
    private final SocketUrl url;
    private volatile @Nullable SocketChannel channel;
    private volatile boolean isLate;

    private interface Step<T> {
        T take() throws IOException;
    }

    SocketCall(Wire wire, String endpoint) {
        this.wire = wire;
        this.endpoint = endpoint;
        this.url = SocketUrl.parse(endpoint).orElseThrow();
    }

    /**
 * Reads the whole response within the transport's timeout.
 */
    Reply ask(Request request) throws NoReply {
        return inTime(() -> exchange(request).reply());
    }

    /**
 * Reads the headers within the transport's timeout; the body has none.
 */
    Opened open(Request request) throws NoReply {
        return inTime(() -> exchange(request));
    }

    private <T> T inTime(Step<T> step) throws NoReply {
        var limit = wire.limit().isPositive() ? wire.limit() : FOR_EVER;
        var alarm =
                ForkJoinPool.commonPool()
                        .schedule(this::giveUp, limit.toNanos(), TimeUnit.NANOSECONDS);
        try {
            return step.take();
        } catch (IOException e) {
            hangUp();
            if (e instanceof NoReply none && !none.wasSent()) throw none;
            throw isLate ? NoReply.tooLate(endpoint) : NoReply.cutOff();
        } finally {
            alarm.cancel(false);
        }
    }

    private void giveUp() {
        isLate = true;
        hangUp();
    }

    private void hangUp() {
        var open = channel;
        try {
            if (open != null) open.close();
        } catch (IOException _) { // it is gone either way
            return;
        }
    }

    private Opened exchange(Request request) throws IOException {
        var socket = connect();
        socket.getOutputStream().write(text(request).getBytes(UTF_8));
        var answer = new BufferedInputStream(socket.getInputStream());
        var head = head(answer);
        var status = STATUS.matcher(head);
        if (!status.lookingAt()) throw new IOException("no HTTP");
        var index = INDEX.matcher(head);
        return new Opened(
                Integer.parseInt(status.group(1)),
                index.find() ? Long.parseLong(index.group(1)) : 0,
                answer);
    }

    private Socket connect() throws NoReply {
        try {
            var opened = SocketChannel.open(StandardProtocolFamily.UNIX);
            channel = opened;
            if (isLate) hangUp();
            opened.connect(url.address());
            var plain = new ChannelSocket(opened);
            return url.secure() ? secured(plain) : plain;
        } catch (IOException e) {
            throw NoReply.notConnected(url, isLate ? new IOException("i/o timeout") : e);
        }
    }

    private Socket secured(Socket plain) throws IOException {
        var sockets = wire.tls().context().getSocketFactory();
        var socket = (SSLSocket) sockets.createSocket(plain, url.host(), 0, true);
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private String text(Request request) {
        var text = new StringBuilder(request.method() + " " + request.path() + " HTTP/1.0" + END);
        text.append("Host: " + url.host() + END);
        wire.authorization().ifPresent(it -> text.append("Authorization: " + it + END));
        if (!request.type().isEmpty()) text.append("Content-Type: " + request.type() + END);
        text.append("Content-Length: " + request.body().getBytes(UTF_8).length + END);
        return text + END + request.body();
    }

    private static String head(InputStream answer) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf(END + END, head.length() - 2 * END.length()) < 0) {
            int next = answer.read();
            if (next < 0 || head.length() > LONGEST_HEAD) throw new EOFException();
            head.append((char) next);
        }
        return head.toString();
    }
}
