package turtlelab.drivers.api;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A probe of this host's TCP ports. */
public final class HostPorts {

    private static final int CONNECT_TIMEOUT_MILLIS = 1000;

    private HostPorts() {}

    /** Whether the address and port can be bound now. */
    public static boolean canListen(String address, int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.ofLiteral(address), port));
            return true;
        } catch (IOException _) { // in use, or not an address of this machine
            return false;
        }
    }

    /** Whether something listens there. Unlike {@link #canListen}, this cannot take the port from a starting node. */
    public static boolean isOpen(InetSocketAddress address) {
        try (var socket = new Socket()) {
            socket.connect(address, CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
