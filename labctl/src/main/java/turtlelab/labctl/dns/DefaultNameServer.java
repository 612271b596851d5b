package turtlelab.labctl.dns;

import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import turtlelab.drivers.api.HostPorts;

/**
 * The address of the lab's name server when the user names none. Its usual port belongs to multicast DNS on every Mac
 * and on many Linux desktops. The server and its clients then take the same other port, by the same rule.
 */
public final class DefaultNameServer {
    private static final int FALLBACK_PORT = 8053;

    private DefaultNameServer() {}

    /** Returns the preferred {@code HOST:PORT}, unless a program that is no name server holds it. */
    public static String resolve(String preferred) {
        int colon = preferred.lastIndexOf(':');
        var address =
                new InetSocketAddress(preferred.substring(0, colon), Integer.parseInt(preferred.substring(colon + 1)));
        // A name server also listens on TCP, which multicast DNS does not.
        return canBindUdp(address) || HostPorts.isOpen(address)
                ? preferred
                : address.getHostString() + ":" + FALLBACK_PORT;
    }

    private static boolean canBindUdp(InetSocketAddress address) {
        try (var _ = new DatagramSocket(address)) {
            return true;
        } catch (SocketException _) {
            return false;
        }
    }
}
