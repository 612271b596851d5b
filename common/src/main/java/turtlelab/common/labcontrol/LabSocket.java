package turtlelab.common.labcontrol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import turtlelab.common.host.HostFiles;

/**
 * The owner-only Unix control socket in the directory of a node or fault daemon. Requests and
 * responses are single lines.
 */
public record LabSocket(Path data) {

    /** The environment variable that enables a node's control socket. */
    public static final String VARIABLE = "TURTLED_LAB_SWITCH";

    /** A node's response after it has applied a request. */
    public static final String DONE = "ok";

    /** The request that makes a node drop its unsynced writes and stop all file access. */
    public static final String POWER_LOSS = "power-loss";

    private static final String NAME = "lab.sock";
    private static final int MAX_ADDRESS_BYTES = 100;
    private static final Duration FORWARD_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * Binds the socket, replacing one left by a killed node. The caller must hold the directory
     * lock.
     */
    public ServerSocketChannel listen() throws IOException {
        Files.deleteIfExists(file());
        var server = open(
                address -> ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address));
        HostFiles.restrictToOwner(file());
        return server;
    }

    public Path file() {
        return data.resolve(NAME);
    }

    /** Connects to the socket. */
    public ControlConnection connect() throws IOException {
        return new ControlConnection(open(address -> SocketChannel.open(address)));
    }

    /** Returns once the node has applied these faults. */
    public void send(NodeFaults faults) throws IOException {
        send(faults.line());
    }

    /** Returns when the node has carried out this request. */
    public void send(String request) throws IOException {
        send(request, TIMEOUT);
    }

    /** Returns when the node has carried out a request that may take this long. */
    public void send(String request, Duration timeout) throws IOException {
        try (var node = connect()) {
            node.send(request);
            var response = node.receive(timeout);
            if (!response.equals(DONE)) {
                throw new IOException(response);
            }
        }
    }

    /** Sends each line of the input and prints the response, until the input ends. */
    public void forward(BufferedReader requests, PrintStream responses) throws IOException {
        try (var node = connect()) {
            for (var line = requests.readLine(); line != null; line = requests.readLine()) {
                node.send(line);
                responses.writeBytes((node.receive(FORWARD_TIMEOUT) + "\n").getBytes(UTF_8));
                responses.flush();
            }
        }
    }

    private interface Opener<T> {
        T open(UnixDomainSocketAddress address) throws IOException;
    }

    private <T> T open(Opener<T> opener) throws IOException {
        try {
            return openByShortPath(opener);
        } catch (UnsupportedOperationException e) {
            throw new IOException("this system has no Unix sockets", e);
        }
    }

    /**
     * Socket addresses are limited in length, so a long path is reached through a symbolic link.
     */
    private <T> T openByShortPath(Opener<T> opener) throws IOException {
        if (file().toString().getBytes(UTF_8).length <= MAX_ADDRESS_BYTES) {
            return opener.open(UnixDomainSocketAddress.of(file()));
        }
        var temporary = Files.createTempDirectory(HostFiles.shortTempFolder(), "turtle");
        var link = temporary.resolve("data");
        try {
            Files.createSymbolicLink(link, data.toAbsolutePath());
            return opener.open(UnixDomainSocketAddress.of(link.resolve(NAME)));
        } finally {
            Files.deleteIfExists(link);
            Files.delete(temporary);
        }
    }
}
