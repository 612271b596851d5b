package turtlelab.node.sim.member;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.replica.Outcome;
import turtlelab.node.sim.SimulatedCluster;
import turtlelab.node.sim.SimulatedNode;
import turtlelab.node.sim.SimulatedWorkload;
import turtlelab.node.sim.check.FaultCoverage.Fact;
import turtlelab.node.sim.check.InvariantViolation;
import turtlelab.node.sim.check.InvariantViolation.Invariant;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.storage.StateSnapshotReader;

/**
 * Clients of full members, which send all kinds of writes, reads and maintenance requests. Each
 * response must match the reference state, and none may be older than one that completed before its
 * request.
 */
final class MemberClients extends SimulatedWorkload {
    private static final int CHUNK_BYTES = 1 << 16;

    private final ReferenceState reference;
    private final CommandGenerator generator;
    private long number;

    MemberClients(SimulatedCluster cluster, SimulationWorld world, SplittableRandom random, ReferenceState reference) {
        super(cluster, world, random);
        this.reference = reference;
        this.generator = new CommandGenerator(random.split(), reference);
    }

    @Override
    protected void sendRequest(List<SimulatedNode> nodes) {
        var node = nodes.get(random.nextInt(nodes.size()));
        switch (random.nextInt(16)) {
            case 0 -> defragment(node);
            case 1 -> takeSnapshot(node);
            case 2, 3, 4 -> read(node, this::scheduleNext);
            default -> write(node, this::scheduleNext);
        }
    }

    @Override
    protected void write(SimulatedNode node, Runnable then) {
        var request = new Request(node, newest(), then);
        var own = ++number;
        var command = generator.next(own, node.term());
        world.trace().event("client asks n%d for %s", node.number(), command);
        sendRequest(node, request, replica -> replica.execute(command), outcome -> checkOutcome(own, outcome));
    }

    @Override
    protected void read(SimulatedNode node, Runnable then) {
        var request = new Request(node, newest(), then);
        world.trace().event("client reads at n%d", node.number());
        node.withBackend(instance -> {
            var replica = ((MemberRun) instance).replica();
            onResponse(replica.readIndex(), point -> checkRead(request, replica, point.confirmed()));
        });
        world.scheduler().after(TIMEOUT, request::giveUp);
    }

    private void checkRead(Request request, LocalReplica replica, boolean confirmed) {
        if (!confirmed) {
            request.giveUp();
            return;
        }
        world.coverage().count(request.node.isLeader() ? Fact.READS_AT_LEADER : Fact.READS_AT_FOLLOWER);
        reference.check(replica.state());
        request.answered(replica.state().appliedIndex());
    }

    /** Handles a response outside its future, which would swallow a violation. */
    private <T> void onResponse(CompletableFuture<T> response, Consumer<T> handler) {
        var _ = response.thenAccept(handler).exceptionally(failure -> {
            if (failure.getCause() instanceof InvariantViolation violation) {
                world.scheduler().after(0, () -> {
                    throw violation;
                });
            }
            return null;
        });
    }

    private interface Sender {
        CompletableFuture<Outcome> at(LocalReplica replica);
    }

    private interface Verifier {
        /** The log index that the response reflects; 0 if there is none. */
        long index(Outcome outcome);
    }

    private void sendRequest(SimulatedNode node, Request request, Sender sender, Verifier verifier) {
        node.withBackend(instance -> onResponse(
                sender.at(((MemberRun) instance).replica()), outcome -> request.answered(verifier.index(outcome))));
        world.scheduler().after(TIMEOUT, request::giveUp);
    }

    private long checkOutcome(long own, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Applied(var result, var index, var _) -> {
                reference.check(index, result);
                world.coverage().count(Fact.WRITES_ACKNOWLEDGED);
                yield index;
            }
            case Outcome.NotApplied _ -> {
                reference.rejected(own);
                yield 0;
            }
            case Outcome.Unknown _ -> {
                world.coverage().count(Fact.WRITES_UNKNOWN);
                yield 0;
            }
        };
    }

    private void defragment(SimulatedNode node) {
        world.trace().event("n%d is defragmented", node.number());
        node.withBackend(instance -> onResponse(
                ((MemberRun) instance).replica().maintenance().defragment(),
                _ -> world.coverage().count(Fact.DEFRAGMENTATIONS)));
        scheduleNext();
    }

    private void takeSnapshot(SimulatedNode node) {
        world.trace().event("n%d gives an image", node.number());
        node.withBackend(instance ->
                onResponse(((MemberRun) instance).replica().maintenance().snapshot(), this::readSnapshot));
        scheduleNext();
    }

    private void readSnapshot(StateSnapshotReader snapshot) {
        try (snapshot) {
            var piece = ByteBuffer.allocate(CHUNK_BYTES);
            while (snapshot.read(piece.clear()) >= 0) {}
            world.coverage().count(Fact.IMAGES_TAKEN);
        }
    }

    /** A request to a node, and the highest index in any earlier response. */
    private final class Request {
        private final SimulatedNode node;
        private final long floor;
        private final Runnable then;
        private boolean over;

        Request(SimulatedNode node, long floor, Runnable then) {
            this.node = node;
            this.floor = floor;
            this.then = then;
        }

        /**
         * @param index 0 if unknown
         */
        void answered(long index) {
            if (over) {
                return;
            }
            if (index == 0) {
                giveUp();
                return;
            }
            if (index < floor) {
                throw new InvariantViolation(
                        Invariant.LINEARIZABLE,
                        "n%d answered as of %d, after an answer as of %d",
                        node.number(),
                        index,
                        floor);
            }
            over = true;
            MemberClients.this.recordResponse(index);
            world.trace().event("n%d answered as of %d", node.number(), index);
            then.run();
        }

        void giveUp() {
            if (!over) {
                over = true;
                then.run();
            }
        }
    }
}
