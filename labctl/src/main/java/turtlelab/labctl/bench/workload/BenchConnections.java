package turtlelab.labctl.bench.workload;

import io.grpc.ManagedChannel;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.grpc.GrpcChannels;

/** A few gRPC connections, spread over nodes in the order given. */
public final class BenchConnections implements AutoCloseable {

    private static final long CLOSE_TIMEOUT_SECONDS = 5;

    private final List<ManagedChannel> channels;

    private BenchConnections(List<ManagedChannel> channels) {
        this.channels = List.copyOf(channels);
    }

    /** Opens connections to the URLs, round-robin. */
    public static BenchConnections open(BenchTargets targets, int count) {
        var clientUrls = targets.urls();
        var credentials = ClientCredentials.of(targets.tls(), Optional.empty());
        var channels = new ArrayList<ManagedChannel>();
        for (int i = 0; i < count; i++) {
            channels.add(channel(URI.create(clientUrls.get(i % clientUrls.size())), credentials));
        }
        return new BenchConnections(channels);
    }

    private static ManagedChannel channel(URI url, ClientCredentials credentials) {
        return GrpcChannels.to(url.toString(), credentials).build();
    }

    /** The connection of the n-th client. */
    public ManagedChannel of(int client) {
        return channels.get(client % channels.size());
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        for (var channel : channels) {
            try {
                channel.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
