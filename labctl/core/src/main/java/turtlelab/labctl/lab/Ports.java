package turtlelab.labctl.lab;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/** The ports of every node: one for clients, one for its peers. */
public record Ports(int client, int peer) {

    /** etcd's default ports. */
    public static final Ports STANDARD = new Ports(2379, 2380);

    private static final int MAX_PORT = 65_535;

    public Ports {
        check("client", client);
        check("peer", peer);
        if (client == peer) {
            throw new IllegalArgumentException("client and peer port are both " + client);
        }
    }

    /** The ports from a file; an omitted one defaults to etcd's. */
    @JsonCreator
    static Ports of(@JsonProperty("client") @Nullable Integer client, @JsonProperty("peer") @Nullable Integer peer) {
        return new Ports(requireNonNullElse(client, STANDARD.client()), requireNonNullElse(peer, STANDARD.peer()));
    }

    private static void check(String which, int port) {
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("%s port %d is not between 1 and %d".formatted(which, port, MAX_PORT));
        }
    }
}
