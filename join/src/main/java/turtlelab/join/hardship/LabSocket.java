package turtlelab.join.hardship;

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
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;

/**
 * The owner-only Unix control socket in the directory of a node or fault daemon. Requests and responses are single lines.
 */
public record LabSocket(Path data) {

    /**
 * The environment variable that enables a node's control socket.
 */
    public static final String VARIABLE = "TURTLED_LAB_SWITCH";

    /**
 * A node's response after it has applied a request.
 */
    public static final String DONE = "ok";

    /** The request that makes a node drop its unsynced writes and stop all file access. */
    public static final String POWER_LOSS = "power-loss";

    private static final String NAME = "lab.sock";
    private static final int LONGEST_ADDRESS = 100;
    private static final Duration FORWARD_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /**
 * Binds the socket, replacing one left by a killed node. The caller must hold the directory lock.
 */
    public ServerSocketChannel listen() throws IOException {
        Files.deleteIfExists(file());
        var server =
                at(address -> ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address));
        Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-------"));
        return server;
    }

    public Path file() {
        return data.resolve(NAME);
    }

    /**
 * Connects to the socket.
 */
    public Conversation call() throws IOException {
        return new Conversation(at(address -> SocketChannel.open(address)));
    }

    /**
 * Returns once the node has applied these faults.
 */
    public void tell(Hardship hardship) throws IOException {
        tell(hardship.line());
    }

    /** Returns when the node has carried out this request. */
    public void tell(String request) throws IOException {
        try (var node = call()) {
            node.say(request);
            var answer = node.hear(PATIENCE);
            if (!answer.equals(DONE)) {
                throw new IOException(answer);
            }
        }
    }

    /** Sends each line of the input and prints the response, until the input ends. */
    public void forward(BufferedReader requests, PrintStream responses) throws IOException {
        try (var node = call()) {
            for (var line = requests.readLine(); line != null; line = requests.readLine()) {
                node.say(line);
                responses.writeBytes((node.hear(FORWARD_TIMEOUT) + "\n").getBytes(UTF_8));
                responses.flush();
            }
        }
    }

    private interface Opening<T> {
        T at(UnixDomainSocketAddress address) throws IOException;
    }

    /**
 * Socket addresses are limited in length, so a long path is reached through a symbolic link.
 */
    private <T> T at(Opening<T> opening) throws IOException {
        if (file().toString().getBytes(UTF_8).length <= LONGEST_ADDRESS) {
            return opening.at(UnixDomainSocketAddress.of(file()));
        }
        var own = Files.createTempDirectory(Path.of("/tmp"), "turtle");
        var link = own.resolve("data");
        try {
            Files.createSymbolicLink(link, data.toAbsolutePath());
            return opening.at(UnixDomainSocketAddress.of(link.resolve(NAME)));
        } finally {
            Files.deleteIfExists(link);
            Files.delete(own);
        }
    }
}
