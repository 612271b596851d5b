package turtlelab.labctl.lesson;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import turtlelab.classroom.lesson.Line;
import turtlelab.classroom.lesson.Start;
import turtlelab.classroom.lesson.check.Names;
import turtlelab.classroom.lesson.progress.Progress;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.InParallel;
import turtlelab.labctl.client.KeyValueClient;
import turtlelab.labctl.lab.Bootstrap;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Relayed;
import turtlelab.labctl.lab.room.Room;
import turtlelab.labctl.setting.Settings;

/**
 * A builder of a lesson's start state. Its nodes are local processes with the default names; addresses, ports and heap come from the learner's lab file.
 */
record Stage(Workbench bench, Player player, Progress progress) {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /**
 * Creates the start state; no lab may exist.
 */
    void set(Start start) throws InterruptedException {
        new Services(bench.folder()).start(start);
        play(start.first());
        if (start.size() > 0) {
            var lab = bench.live(lab(start));
            provide(lab, start);
            if (start.nodes() > 0) {
                new turtlelab.labctl.lab.action.Start(lab, quiet(), LIMIT)
                        .run(lab.lab().nodes().subList(0, start.nodes()));
            }
            fill(lab, start.keys());
            if (start.leader().isPresent()) {
                lead(start.leader().get());
            }
        }
        play(start.then());
    }

    private static turtlelab.labctl.render.Progress quiet() {
        return turtlelab.labctl.render.Progress.silent();
    }

    private Lab lab(Start start) {
        var described = bench.described();
        var first = described.nodes().getFirst();
        return described
                .withDriver(LabFile.usual().driver())
                .withEngine(start.needsEtcd() ? Engine.ETCD : Engine.TURTLED)
                .withSettings(Settings.NONE)
                .withTls(false)
                .withNodes(List.of(new NodeSpec("turtle1", first.local(), first.vm())))
                .withNodes(start.size());
    }

    private void provide(LiveLab lab, Start start) throws InterruptedException {
        var nodes = lab.lab().nodes();
        new Room(lab).check(nodes);
        lab.prepare(bench::tell);
        lab.folder().record(lab.lab());
        lab.folder().keep(Tutor.MARK, player.lesson().name());
        lab.create(nodes, bench::tell);
        lab.lodge().relay(Relayed.valueOf(start.relay().toUpperCase(Locale.ROOT)));
        var history = new Desk(bench.folder()).history().read();
        var names = player.tutor().names(player.lesson(), Onlooker.outline(lab), history);
        var founders =
                nodes.stream().filter(it -> flags(start, nodes.indexOf(it)).isEmpty()).toList();
        InParallel.forEach(
                nodes,
                node ->
                        lab.provision(
                                node,
                                founders.contains(node)
                                        ? Bootstrap.founding(
                                                lab.lab().withNodes(founders), lab.driver())
                                        : own(flags(start, nodes.indexOf(node)), names)));
    }

    private static Map<String, String> flags(Start start, int index) {
        return index < start.nodes() ? Map.of() : start.waiting().get(index - start.nodes());
    }

    private static Bootstrap own(Map<String, String> flags, Names names) {
        var variables = new HashMap<String, String>();
        flags.forEach(
                (flag, value) ->
                        variables.put(
                                "ETCD_" + flag.toUpperCase(Locale.ROOT).replace('-', '_'),
                                names.in(value)));
        return Bootstrap.finding(variables);
    }

    private void fill(LiveLab lab, Map<String, String> keys) throws InterruptedException {
        var client = new KeyValueClient(lab.client(lab.lab().nodes().getFirst()));
        for (var key : keys.entrySet()) {
            BooleanSupplier put =
                    () -> client.put(key.getKey(), key.getValue()).found().isPresent();
            if (!Deadline.in(Player.LIMIT, bench.time()).await(Player.PAUSE, put)) {
                throw failed("the cluster does not accept the key " + key.getKey());
            }
        }
    }

    private void lead(String name) throws InterruptedException {
        var deadline = Deadline.in(Player.LIMIT, bench.time());
        var scene = player.tutor().scene(player.lesson(), false);
        while (!scene.leader().equals(name) || !scene.node(name).orElseThrow().isHealthy()) {
            if (deadline.isOver()) {
                throw failed(name + " does not become the leader");
            }
            var leader = scene.node(scene.leader());
            var heir = scene.member(name);
            if (leader.isPresent() && heir.isPresent()) {
                var at = leader.get().client();
                var _ =
                        bench.run(
                                List.of("ctl", "--endpoints", at, "move-leader", heir.get().id()),
                                "");
            }
            bench.time().pause(Player.PAUSE);
            scene = player.tutor().scene(player.lesson(), false);
        }
    }

    private void play(List<Line> lines) throws InterruptedException {
        for (var line : lines) {
            var trouble = player.play(line, progress);
            if (trouble.isPresent()) {
                throw failed(trouble.get());
            }
        }
    }

    private static LabFailure failed(String why) {
        return new LabFailure(
                LabFailure.Kind.UNAVAILABLE,
                "the lesson's lab is not ready, since %s%n`labctl lesson reset` tries again."
                        .formatted(why));
    }
}
