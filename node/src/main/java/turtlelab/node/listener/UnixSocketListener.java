package turtlelab.node.listener;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import turtlelab.common.base.IoErrors;

/**
 * A listening Unix socket whose file is deleted on close. A stale socket file of a killed node is
 * replaced; any other file, and a socket in use, is left alone.
 */
record UnixSocketListener(ServerSocketChannel socket, Path file) implements AutoCloseable {
    private static final int TYPE_BITS = 0xF000;
    private static final int SOCKET_TYPE = 0xC000;

    /**
     * Binds and listens.
     *
     * @throws BindException such as {@code listen unix pond.sock:1: bind: address already in use}
     */
    static UnixSocketListener open(UnixDomainSocketAddress address) throws IOException {
        var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            deleteStale(address);
            return new UnixSocketListener(socket.bind(address, ListeningSocket.BACKLOG), address.getPath());
        } catch (IOException e) {
            socket.close();
            var reason = new BindException("listen unix %s: bind: %s".formatted(address, describe(e)));
            reason.initCause(e);
            throw reason;
        }
    }

    private static void deleteStale(UnixDomainSocketAddress address) throws IOException {
        var file = address.getPath();
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        int mode = (int) Files.getAttribute(file, "unix:mode", LinkOption.NOFOLLOW_LINKS);
        if ((mode & TYPE_BITS) != SOCKET_TYPE) {
            throw new SocketException("the file exists and is not a socket; choose another path");
        }
        if (isStale(address)) {
            Files.deleteIfExists(file);
        }
    }

    /** Probes without blocking, since a paused server still owns its socket. */
    private static boolean isStale(UnixDomainSocketAddress address) throws IOException {
        try (var probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            probe.configureBlocking(false);
            probe.connect(address);
            return false;
        } catch (ConnectException _) {
            return true;
        }
    }

    private static String describe(IOException failure) {
        var text = IoErrors.describe(failure).toLowerCase(Locale.ROOT);
        if (text.contains("too long")) {
            return "the path is too long for a socket; keep it below 100 bytes";
        }
        return text.contains("no such file") ? text + "; create its directory first" : text;
    }

    @Override
    public void close() throws IOException {
        socket.close();
        Files.deleteIfExists(file);
    }
}
