package turtlelab.labctl.fault.daemon;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import turtlelab.labctl.lab.Ports;

/**
 * A stub node. After "HOST NAME" on its client port, it forwards the remaining bytes to that host's
 * peer port, where the other probe writes them to a file of that name.
 */
final class LinkProbe {
    private LinkProbe() {}

    private interface Service {
        void serve(DataInputStream in) throws IOException;
    }

    public static void main(String[] args) throws IOException {
        listen("ETCD_LISTEN_PEER_URLS", in -> {
            try (var file = Files.newOutputStream(Path.of(in.readUTF()))) {
                in.transferTo(file);
            }
        });
        listen("ETCD_LISTEN_CLIENT_URLS", in -> {
            try (var peer = new Socket(in.readUTF(), Ports.STANDARD.peer())) {
                peer.setTcpNoDelay(true);
                in.transferTo(peer.getOutputStream());
            }
        });
    }

    private static void listen(String variable, Service service) throws IOException {
        var url = URI.create(System.getenv().getOrDefault(variable, "").replaceFirst(",.*", ""));
        var server = new ServerSocket(url.getPort(), 50, InetAddress.ofLiteral(url.getHost()));
        Thread.ofPlatform().start(() -> {
            try {
                while (true) {
                    var client = server.accept();
                    Thread.ofPlatform().start(() -> serve(client, service));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static void serve(Socket client, Service service) {
        try (client) {
            service.serve(new DataInputStream(client.getInputStream()));
        } catch (IOException _) { // expected under faults
            return;
        }
    }
}
