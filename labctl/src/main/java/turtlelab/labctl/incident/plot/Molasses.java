package turtlelab.labctl.incident.plot;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.labctl.client.NodeStatus;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.fault.Faults;
import turtlelab.labctl.fault.kind.Kind;
import turtlelab.labctl.fault.kind.Wish;
import turtlelab.labctl.incident.shop.Ledger;
import turtlelab.labctl.render.Progress;

/**
 * The {@code molasses} scenario: the leader's links have high latency.
 */
final class Molasses implements Plot {
    private static final Duration DELAY = Duration.ofMillis(75);

    @Override
    public Scene stage(Stage stage) throws InterruptedException {
        var well = stage.healthy(lab -> lab);
        var leader = well.other();
        new Faults(well.lab(), Progress.silent())
                .hide(Wish.parse("delay %s %sms".formatted(leader.name(), DELAY.toMillis())));
        return new Scene(well.lab(), well.books(), leader, well.node());
    }

    @Override
    public boolean shows(Scene scene) {
        // Probe with an order, since the pager shows the latency of the last one.
        var ledger = new Ledger(scene.books());
        return ledger.order(scene.other().name(), scene.store(scene.other()))
                && ledger.orders().getLast().millis() >= DELAY.multipliedBy(4).toMillis()
                && leads(scene);
    }

    @Override
    public Optional<String> unrepaired(Scene scene) {
        return Scene.objection(
                new Book(scene.lab().lodge()).climate().of(Kind.DELAY).findAny().isPresent(),
                leads(scene)
                        ? "Writes are acknowledged, but they are as slow as before."
                        : "That helps, but the cause is still there and the problem can recur.");
    }

    @Override
    public List<String> solution(Scene scene) {
        var move =
                scene.status(scene.other()).filter(_ -> leads(scene)).stream()
                        .map(it -> "ctl move-leader " + Long.toHexString(it.memberId()));
        return Stream.concat(move, Stream.of("fault heal delay " + scene.node().name())).toList();
    }

    private static boolean leads(Scene scene) {
        return scene.status(scene.node()).filter(NodeStatus::isLeader).isPresent();
    }
}
