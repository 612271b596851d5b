package turtlelab.labctl.lab;

import java.util.List;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.NodeSpec;

/** The advertised client and peer URLs of a node. */
public record NodeUrls(String client, String peer) {

    /** The URLs that the lab plans for a node on this driver. */
    public static NodeUrls of(LabSpec lab, Driver driver, NodeSpec node) {
        return of(lab, NodePlacement.planned(driver.location(node), lab.portsOf(node)));
    }

    static NodeUrls of(LabSpec lab, NodePlacement placement) {
        return new NodeUrls(
                lab.url(placement.client().hostPort()), lab.url(placement.peer().hostPort()));
    }

    /**
     * Translates an advertised URL to the one reachable from this host. They differ if ports are
     * forwarded; an unknown URL is returned unchanged.
     */
    static String route(LabSpec lab, Driver driver, String advertised) {
        for (var node : lab.nodes()) {
            for (int port :
                    List.of(lab.portsOf(node).client(), lab.portsOf(node).peer())) {
                if (advertised.equals(lab.url(driver.location(node).address() + ":" + port))) {
                    return lab.url(driver.endpoint(node, port));
                }
            }
        }
        return advertised;
    }
}
