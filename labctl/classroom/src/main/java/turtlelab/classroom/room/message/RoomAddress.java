package turtlelab.classroom.room.message;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.classroom.web.WebException;

/** The address of a room, restricted to this machine or the local network. */
public record RoomAddress(InetAddress host, int port) {
    /** The port of an address that names none. */
    public static final int DEFAULT_PORT = 7380;

    private static final Pattern FORM = Pattern.compile("(?:http://)?([\\w.-]+)(?::([0-9]{1,5}))?/?");

    public RoomAddress {
        if (!isLocal(host)) {
            throw new WebException(
                    403,
                    "%s is not a local network address: use the trainer's private address"
                            .formatted(host.getHostAddress()));
        }
    }

    /**
     * Reads {@code HOST} or {@code HOST:PORT}. A name is looked up here, once, so that it cannot
     * lead elsewhere later.
     *
     * @throws WebException when that is no address, or none of a local network
     */
    public static RoomAddress parse(String text) {
        var parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw invalid(text, "use HOST or HOST:PORT, of IPv4");
        }
        int port = parts.group(2) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(2));
        if (port > 0xffff) {
            throw invalid(text, "use a port up to 65535");
        }
        try {
            var found = List.of(InetAddress.getAllByName(parts.group(1)));
            var local = found.stream().filter(RoomAddress::isLocal).findFirst();
            var numbers = local.orElse(found.getFirst()).getAddress();
            return new RoomAddress(InetAddress.getByAddress(numbers), port);
        } catch (UnknownHostException _) {
            throw invalid(text, "no such host; use the IP address on the trainer's screen");
        }
    }

    /** Whether it is an IPv4 loopback, private or link-local address. */
    public static boolean isLocal(InetAddress address) {
        return address instanceof Inet4Address
                && (address.isLoopbackAddress() || address.isSiteLocalAddress() || address.isLinkLocalAddress());
    }

    /** The addresses at which other machines of a local network reach this one. */
    public static List<String> ofThisMachine() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(RoomAddress::ifUp)
                    .filter(it -> isLocal(it) && !it.isLoopbackAddress())
                    .map(it -> new RoomAddress(it, DEFAULT_PORT).toString())
                    .toList();
        } catch (SocketException _) {
            return List.of();
        }
    }

    private static Stream<InetAddress> ifUp(NetworkInterface nic) {
        try {
            return nic.isUp() ? nic.inetAddresses() : Stream.empty();
        } catch (SocketException _) { // it has gone meanwhile
            return Stream.empty();
        }
    }

    private static WebException invalid(String text, String fix) {
        return new WebException(400, RoomText.escape(text) + ": " + fix);
    }

    public InetSocketAddress socket() {
        return new InetSocketAddress(host, port);
    }

    /** Without a slash at its end. */
    public String url() {
        return "http://" + host.getHostAddress() + ":" + port;
    }

    /** Omits the default port. */
    @Override
    public String toString() {
        return host.getHostAddress() + (port == DEFAULT_PORT ? "" : ":" + port);
    }
}
