package turtlelab.node.stress.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** The bursts of one seed, whose clients all stay connected until this is closed. */
final class BurstRunner implements AutoCloseable {
    private static final int PROGRESS_BYTES = 50_000_000;

    private final SearchedNode node;
    private final V2Client v2;
    private final Consumer<String> steps;
    private final List<BurstClients> connected = new ArrayList<>();

    BurstRunner(SearchedNode node, V2Client v2, Consumer<String> steps) {
        this.node = node;
        this.v2 = v2;
        this.steps = steps;
    }

    /** Starts a burst, and waits for the responses that the node owes. */
    BurstClients start(Burst burst) throws IOException, InterruptedException {
        steps.accept(burst.toString());
        var clients = burst.transport() == Burst.Transport.GRPC
                ? new GrpcClients(burst, (V3Call) burst.call(), node.connector())
                : new JsonClients(burst, node.connector());
        connected.add(clients);
        awaitProgress("no client waits for a response", clients, clients::waiting);
        if (burst.call() instanceof V2Call watch
                && watch.mayStayOpen()
                && trigger(watch)
                && burst.reads()
                && burst.finishesRequests()) {
            awaitProgress("every v2 watcher has its event", clients, clients::unfinished);
        }
        clients.errors().forEach((error, count) -> steps.accept("    " + count + " x " + error));
        if (clients.unfinished() == 0) {
            clients.close();
        }
        return clients;
    }

    /** Returns whether the watched key was set. The node may close the connection of a body that it refuses. */
    private boolean trigger(V2Call watch) throws InterruptedException {
        try {
            return v2.set(watch.path(), "w".repeat(watch.valueBytes())).isEmpty();
        } catch (IOException _) {
            node.assertAlive();
            return false;
        }
    }

    /**
     * Waits until no client is left. Gigabytes of responses take minutes on a busy machine, so the timeout applies to a
     * standstill. The stalled v2 watchers of earlier bursts may be ahead in the queue for memory. The node disconnects
     * as many at a time as fit, so a falling number of watchers is progress too.
     */
    private void awaitProgress(String goal, BurstClients clients, IntSupplier left) {
        var progress = new Progress(left.getAsInt(), clients.receivedBytes(), Long.MAX_VALUE);
        while (progress.clientsLeft() > 0) {
            var before = progress;
            progress = node.await(
                    goal,
                    () -> new Progress(
                            left.getAsInt(),
                            clients.receivedBytes(),
                            v2.countWatchers().orElse(before.watchersAtNode())),
                    it -> it.isBeyond(before));
        }
    }

    private record Progress(int clientsLeft, long receivedBytes, long watchersAtNode) {
        boolean isBeyond(Progress before) {
            return clientsLeft == 0
                    || receivedBytes > before.receivedBytes + PROGRESS_BYTES
                    || watchersAtNode < before.watchersAtNode;
        }
    }

    void assertErrorsAreDocumented() {
        for (var clients : connected) {
            var burst = clients.burst;
            boolean mayBeCutOff = !burst.reads() || !burst.finishesRequests() || node.hasRefusedConnections();
            assertThat(clients.errors().keySet())
                    .as("%s", burst)
                    .filteredOn(it -> !(mayBeCutOff && it.startsWith(BurstClients.DISCONNECTED)))
                    .filteredOn(it -> burst.finishesRequests() || !it.startsWith("HTTP status 408"))
                    .allMatch(RefusalCheck::isDocumented, "documented");
        }
    }

    void disconnect() {
        connected.forEach(BurstClients::close);
    }

    @Override
    public void close() {
        disconnect();
    }
}
