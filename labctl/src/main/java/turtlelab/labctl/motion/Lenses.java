package turtlelab.labctl.motion;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Clock;
import turtlelab.join.motion.Sight;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Relayed;

/**
 * A set of connections to the Raft inspectors of all running, unpaused nodes. Not thread-safe.
 */
final class Lenses implements Closeable {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final LiveLab lab;
    private final Map<String, LensLine> lines = new LinkedHashMap<>();
    private final Set<String> silent = new HashSet<>();

    private Lenses(LiveLab lab) {
        this.lab = lab;
    }

    /** Nodes that have no socket yet, or none any more, are left out. */
    static Lenses of(LiveLab lab) {
        var lenses = new Lenses(lab);
        for (var node : lab.lab().nodes()) {
            if (lab.process(node).filter(it -> !it.paused()).isPresent()) {
                lenses.call(node);
            }
        }
        return lenses;
    }

    private void call(NodeSpec node) {
        try {
            lines.put(node.name(), LensLine.open(lab, node));
        } catch (IOException _) { // it is starting or exiting
            return;
        }
    }

    /**
 * The reports by node name. A node that fails to respond is not queried again.
 */
    Map<String, Sight> look() {
        var sights = new LinkedHashMap<String, Sight>();
        for (var line : lines.entrySet()) {
            if (!silent.contains(line.getKey())) {
                try {
                    line.getValue().ask(Sight.QUESTION);
                    sights.put(line.getKey(), line.getValue().answer(PATIENCE));
                } catch (IOException _) {
                    silent.add(line.getKey());
                }
            }
        }
        return sights;
    }

    /**
 * The reports, after verifying that all members follow the lab clock: a leader with a slower clock than its followers' would trust its leadership for too long.
 * @throws LabFailure if one does not
 */
    Map<String, Sight> ofFollowers() {
        long before = Clock.SYSTEM.nanos();
        var sights = look();
        long after = Clock.SYSTEM.nanos();
        for (var node : lab.lab().nodes()) {
            var name = node.name();
            var sight = sights.get(name);
            if (lab.process(node).isPresent() && lab.lodge().relayed(node) == Relayed.NONE) {
                throw refusal("%s is not behind the relay", name, "`labctl restart " + name + "`");
            }
            if (silent.contains(name)) {
                throw refusal("%s does not respond", name, "`labctl restart " + name + "`");
            }
            if (sight != null) {
                check(name, sight, before, after);
            }
        }
        return sights;
    }

    private void check(String name, Sight sight, long before, long after) {
        var timing = sight.timing();
        if (!timing.followsLab() || timing.machine() - before < 0 || timing.machine() - after > 0) {
            throw refusal("%s does not follow the lab clock", name, "`labctl restart " + name + "`");
        }
        var nodes = lab.lab().nodes().stream().map(NodeSpec::name).toList();
        for (var member : sight.names().values()) {
            if (!nodes.contains(member)) {
                throw refusal("the member %s is not a node of this lab", member, "removing it");
            }
        }
    }

    private static LabFailure refusal(String why, String name, String cure) {
        return new LabFailure(
                LabFailure.Kind.REFUSED,
                why.replace("%s", name) + ", so the speed is unchanged: " + cure + " fixes this");
    }

    @Override
    public void close() throws IOException {
        for (var line : lines.values()) {
            line.close();
        }
    }
}
