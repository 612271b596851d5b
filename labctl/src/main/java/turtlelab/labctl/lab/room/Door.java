package turtlelab.labctl.lab.room;

import java.net.InetSocketAddress;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A check that a port can be bound on an address.
 * @param owner the name of the future listener
 */
public record Door(String owner, String address, int port) {

    /**
 * Reports whether the port is free, or which process holds it.
 * @param otherwise an alternative to stopping that process; may be empty
 */
    public Finding look(String otherwise) {
        var what = "%s: %s:%d".formatted(owner, address, port);
        if (Loopback.canListen(address, port)) {
            return Finding.ok(what + " is free");
        }
        var holder = PortHolder.of(new InetSocketAddress(address, port));
        var cures = Stream.concat(holder.map(PortHolder::cure).stream(), Stream.of(otherwise));
        return Finding.problem(
                what + holder.map(it -> " is held by " + it.name()).orElse(" cannot be used"),
                cures.filter(it -> !it.isEmpty()).collect(Collectors.joining(", or ")));
    }
}
