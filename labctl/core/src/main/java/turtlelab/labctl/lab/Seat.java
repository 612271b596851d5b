package turtlelab.labctl.lab;

import java.util.Optional;
import java.util.Set;
import turtlelab.drivers.api.HostPorts;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.cloud.CloudDriver;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.vagrant.VagrantDriver;

/**
 * A numbered slot that lets several labs share one machine. Each seat has its own 256 addresses, so
 * ports do not conflict. On a host that lacks them, it has a block of {@link SharedLoopback} ports.
 */
public record Seat(int number) {
    /** The environment variable that selects the seat. */
    public static final String VARIABLE = "LAB_SEAT";

    /** The highest number. */
    public static final int LAST = 99;

    private static final String NUMBER = "0?[1-9]|[1-9][0-9]";

    /** VMs do not use this host's addresses, and their tools do not support seats. */
    private static final Set<String> UNSUPPORTED_DRIVERS = Set.of(VagrantDriver.NAME, CloudDriver.NAME);

    /** The seat of this number; empty for any other text. */
    public static Optional<Seat> parse(String text) {
        return Optional.of(text).filter(it -> it.matches(NUMBER)).map(it -> new Seat(Integer.parseInt(it)));
    }

    /** Where its name server, discovery service and demonstrations listen. */
    public String host() {
        var own = loopback() + ".1";
        return HostPorts.canListen(own, 0) ? own : NodeSpec.SHARED_ADDRESS;
    }

    /** {@code HOST:PORT} of the seat's service with this usual port. */
    public String serviceAddress(int port) {
        var host = host();
        boolean isShared = host.equals(NodeSpec.SHARED_ADDRESS);
        return host + ":" + (isShared ? SharedLoopback.servicePort(SharedLoopback.seatBlock(number), port) : port);
    }

    private String loopback() {
        return "127.1." + number;
    }

    /**
     * Moves the lab to this seat's addresses; each node keeps its last octet.
     *
     * @throws LabException if its nodes are VMs
     */
    public LabSpec applyTo(LabSpec lab) {
        if (UNSUPPORTED_DRIVERS.contains(lab.driver())) {
            throw LabException.invalid("the driver %s has no seats: give each lab a folder and a LAB_NET of its own"
                    .formatted(lab.driver()));
        }
        return lab.onLoopback(loopback()).onNetwork("10.1." + number);
    }

    @Override
    public String toString() {
        return String.valueOf(number);
    }
}
