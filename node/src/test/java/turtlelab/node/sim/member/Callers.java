package turtlelab.node.sim.member;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.replica.Outcome;
import turtlelab.node.sim.Clientele;
import turtlelab.node.sim.Cluster;
import turtlelab.node.sim.SimulatedNode;
import turtlelab.node.sim.check.Evidence.Fact;
import turtlelab.node.sim.check.Violation;
import turtlelab.node.sim.check.Violation.Promise;
import turtlelab.node.sim.check.World;
import turtlelab.node.storage.ImageReader;

/**
 * Clients of full members, which send all kinds of writes, reads and maintenance requests. Each response must match the reference state, and none may be older than one that completed before its request.
 */
final class Callers extends Clientele {
    private static final int PIECE = 1 << 16;

    private final Truth truth;
    private final Requests requests;
    private long number;

    Callers(Cluster cluster, World world, SplittableRandom chance, Truth truth) {
        super(cluster, world, chance);
        this.truth = truth;
        this.requests = new Requests(chance.split(), truth);
    }

    @Override
    protected void ask(List<SimulatedNode> nodes) {
        var node = nodes.get(chance.nextInt(nodes.size()));
        switch (chance.nextInt(16)) {
            case 0 -> defragment(node);
            case 1 -> takeImage(node);
            case 2, 3, 4 -> read(node, this::again);
            default -> write(node, this::again);
        }
    }

    @Override
    protected void write(SimulatedNode node, Runnable then) {
        var question = new Question(node, newest(), then);
        var own = ++number;
        var command = requests.next(own, node.term());
        world.trace().event("client asks n%d for %s", node.number(), command);
        ask(node, question, replica -> replica.execute(command), outcome -> told(own, outcome));
    }

    @Override
    protected void read(SimulatedNode node, Runnable then) {
        var question = new Question(node, newest(), then);
        world.trace().event("client reads at n%d", node.number());
        node.live(
                life -> {
                    var replica = ((MemberLife) life).replica();
                    hear(replica.readPoint(), point -> look(question, replica, point.confirmed()));
                });
        world.scheduler().after(PATIENCE, question::giveUp);
    }

    private void look(Question question, LocalReplica replica, boolean confirmed) {
        if (!confirmed) {
            question.giveUp();
            return;
        }
        world.evidence()
                .count(question.node.leads() ? Fact.READS_AT_LEADER : Fact.READS_AT_FOLLOWER);
        truth.check(replica.state());
        question.answered(replica.state().appliedIndex());
    }

    /**
 * Handles a response outside its future, which would swallow a violation.
 */
    private <T> void hear(CompletableFuture<T> answer, Consumer<T> ear) {
        var _ =
                answer.thenAccept(ear)
                        .exceptionally(
                                failure -> {
                                    if (failure.getCause() instanceof Violation violation) {
                                        world.scheduler()
                                                .after(
                                                        0,
                                                        () -> {
                                                            throw violation;
                                                        });
                                    }
                                    return null;
                                });
    }

    private interface Asking {
        CompletableFuture<Outcome> at(LocalReplica replica);
    }

    private interface Telling {
        /**
 * The log index that the response reflects; 0 if there is none.
 */
        long index(Outcome outcome);
    }

    private void ask(SimulatedNode node, Question question, Asking asking, Telling telling) {
        node.live(
                life ->
                        hear(
                                asking.at(((MemberLife) life).replica()),
                                outcome -> question.answered(telling.index(outcome))));
        world.scheduler().after(PATIENCE, question::giveUp);
    }

    private long told(long own, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Applied(var result, var index, _) -> {
                truth.check(index, result);
                world.evidence().count(Fact.WRITES_ACKNOWLEDGED);
                yield index;
            }
            case Outcome.NotApplied _ -> {
                truth.never(own);
                yield 0;
            }
            case Outcome.Unknown _ -> {
                world.evidence().count(Fact.WRITES_UNKNOWN);
                yield 0;
            }
        };
    }

    private void defragment(SimulatedNode node) {
        world.trace().event("n%d is defragmented", node.number());
        node.live(
                life ->
                        hear(
                                ((MemberLife) life).replica().upkeep().defragment(),
                                _ -> world.evidence().count(Fact.DEFRAGMENTATIONS)));
        again();
    }

    private void takeImage(SimulatedNode node) {
        world.trace().event("n%d gives an image", node.number());
        node.live(life -> hear(((MemberLife) life).replica().upkeep().image(), this::readImage));
        again();
    }

    private void readImage(ImageReader image) {
        try (image) {
            var piece = ByteBuffer.allocate(PIECE);
            while (image.read(piece.clear()) >= 0) {}
            world.evidence().count(Fact.IMAGES_TAKEN);
        }
    }

    /**
 * A request to a node, and the highest index in any earlier response.
 */
    private final class Question {
        private final SimulatedNode node;
        private final long floor;
        private final Runnable then;
        private boolean over;

        Question(SimulatedNode node, long floor, Runnable then) {
            this.node = node;
            this.floor = floor;
            this.then = then;
        }

        /**
 * 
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
                throw new Violation(
                        Promise.LINEARIZABLE,
                        "n%d answered as of %d, after an answer as of %d",
                        node.number(),
                        index,
                        floor);
            }
            over = true;
            Callers.this.answered(index);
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
