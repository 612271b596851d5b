package turtlelab.drivers.api;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** A probe of this host's TCP ports. */
public final class HostPorts {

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
}
