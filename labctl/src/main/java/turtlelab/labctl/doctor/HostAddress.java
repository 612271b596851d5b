package turtlelab.labctl.doctor;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** An address of this host, and the name of its network interface. */
record HostAddress(String link, String address) {

    static List<HostAddress> list() {
        var addresses = new ArrayList<HostAddress>();
        try {
            for (var link : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                for (var address : Collections.list(link.getInetAddresses())) {
                    addresses.add(new HostAddress(link.getName(), address.getHostAddress()));
                }
            }
        } catch (SocketException _) { // then there is no network at all
            return List.of();
        }
        return addresses;
    }
}
