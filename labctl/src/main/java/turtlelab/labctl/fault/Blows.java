package turtlelab.labctl.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.InParallel;
import turtlelab.join.hardship.LabSocket;
import turtlelab.labctl.fault.kind.Climate;
import turtlelab.labctl.fault.kind.Fault;
import turtlelab.labctl.fault.kind.Kind;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.lab.action.Replace;
import turtlelab.labctl.lab.action.Start;
import turtlelab.labctl.render.Progress;

/**
 * The one-time actions on processes and files when a fault is injected and when it is healed.
 */
record Blows(LiveLab lab, Progress progress) {

    /**
 * A node whose disk has just failed takes a moment to exit.
 */
    private static final Duration DYING = Duration.ofSeconds(1);

    void strike(Fault fault) throws InterruptedException {
        var effect = fault.kind().effect();
        var nodes = fault.nodes().stream().map(lab.lab()::node).toList();
        if (fault.kind() == Kind.POWER_LOSS) {
            InParallel.forEach(nodes, this::dropUnsyncedWrites);
        }
        if (effect == Kind.Effect.DEATH || effect == Kind.Effect.DAMAGE) {
            InParallel.forEach(
                    nodes, node -> lab.signal(node, Signal.KILL)); // all at the same time
            for (var node : nodes) {
                new Kill(lab, node).strike();
                damage(fault.kind(), node);
            }
        } else if (fault.kind() == Kind.PAUSE) {
            for (var node : nodes) {
                new Pause(lab, node).strike();
            }
        }
    }

    private void dropUnsyncedWrites(NodeSpec node) {
        if (lab.signal(node, Signal.CONT)) { // a paused node could not respond
            new NodeControlClient(lab, node).send(LabSocket.POWER_LOSS);
            lab.signal(node, Signal.KILL);
        }
    }

    private void damage(Kind kind, NodeSpec node) {
        var data = lab.driver().place(node).data();
        try {
            switch (kind) {
                case WIPE ->
                        lab.driver()
                                .shell(node)
                                .expect(Command.of("rm", "-rf", data.resolve("member").toString()));
                case FLIP_BYTE -> new LogDamage(data).flipByte();
                case CUT_TAIL -> new LogDamage(data).cutTail();
                default -> {}
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Brings back the nodes of these faults, except those that a remaining fault keeps down.
     *
     * @return the faults that are not healed, each with the reason
     */
    Map<Fault, LabFailure> undo(List<Fault> ended, Climate rest) throws InterruptedException {
        var failures = new HashMap<Fault, LabFailure>();
        try {
            revive(ended, rest);
        } catch (LabFailure e) {
            record(
                    e,
                    ended.stream().filter(it -> stops(it.kind()) && !damages(it.kind())).toList(),
                    failures);
        }
        var damage = ended.stream().filter(it -> damages(it.kind())).toList();
        try {
            replace(freed(damage, rest, Blows::damages), rest);
        } catch (LabFailure e) {
            record(e, damage, failures);
        }
        return failures;
    }

    private static void record(
            LabFailure failure, List<Fault> faults, Map<Fault, LabFailure> failures) {
        if (Thread.currentThread().isInterrupted()) {
            throw failure; // they stay due, and the next caller continues
        }
        faults.forEach(it -> failures.put(it, failure));
    }

    private void revive(List<Fault> ended, Climate rest) throws InterruptedException {
        for (var node : freed(ended, rest, it -> it.effect() == Kind.Effect.STANDSTILL)) {
            new Pause(lab, node).heal();
        }
        var dead = new ArrayList<>(freed(ended, rest, Kind::isDeadly));
        dead.removeAll(freed(ended, rest, Blows::damages));
        Deadline.in(DYING, lab.time())
                .await(
                        Duration.ofMillis(50),
                        () -> dead.stream().allMatch(it -> lab.process(it).isEmpty()));
        dead.removeIf(node -> lab.process(node).isPresent());
        if (!rest.weather().isEmpty()) {
            InParallel.forEach(dead, lab::launch); // link faults may keep them unhealthy
        } else if (!dead.isEmpty()) {
            new Start(lab, progress, limit()).run(dead);
        }
    }

    /**
 * A node that lost its votes or log entries must not vote, so it rejoins as a new member.
 */
    private void replace(List<NodeSpec> nodes, Climate rest) throws InterruptedException {
        for (var node : nodes) {
            for (var other : rest.faults()) {
                if (other.touches(node.name()) && (stops(other.kind()) || rest.cutsLinks(other))) {
                    throw new LabFailure(
                            LabFailure.Kind.REFUSED,
                            "%s will be replaced when fault %d is healed"
                                    .formatted(node.name(), other.id()));
                }
            }
        }
        new Replace(lab, progress, limit()).run(nodes);
    }

    /** Whether the user has ended it by `start`, `resume` or, after a failed heal, `replace`. */
    boolean isUndone(Fault fault) {
        if (fault.hasHealError()) {
            return lab.lab().nodes().stream()
                    .filter(it -> fault.nodes().contains(it.name()))
                    .allMatch(this::isHealthyVoter);
        }
        var daemons =
                lab.lab().nodes().stream()
                        .filter(it -> fault.nodes().contains(it.name()))
                        .map(lab::process);
        return switch (fault.kind()) {
            case KILL, POWER_LOSS -> daemons.allMatch(Optional::isPresent);
            case PAUSE -> daemons.allMatch(it -> it.isPresent() && !it.get().paused());
            default -> false;
        };
    }

    private boolean isHealthyVoter(NodeSpec node) {
        var client = lab.client(node);
        return client.health().found().isPresent()
                && client.status().found().filter(it -> !it.isLearner()).isPresent();
    }

    private static boolean stops(Kind kind) {
        return kind.isDeadly() || kind == Kind.PAUSE;
    }

    private static boolean damages(Kind kind) {
        return kind.effect() == Kind.Effect.DAMAGE;
    }

    private Duration limit() {
        return lab.driver().patience().multipliedBy(30);
    }

    private List<NodeSpec> freed(List<Fault> ended, Climate rest, Predicate<Kind> kinds) {
        var held = rest.nodes(kinds);
        var names =
                ended.stream()
                        .filter(it -> kinds.test(it.kind()))
                        .flatMap(it -> it.nodes().stream())
                        .filter(it -> !held.contains(it))
                        .toList();
        return lab.lab().nodes().stream().filter(it -> names.contains(it.name())).toList();
    }
}
