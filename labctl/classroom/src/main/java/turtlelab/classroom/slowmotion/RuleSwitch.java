package turtlelab.classroom.slowmotion;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import turtlelab.common.base.IoErrors;
import turtlelab.common.labcontrol.ChallengeData;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.common.labcontrol.SafetyRule;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;

/** The switch that turns off one safety rule in the lab of a challenge. */
public record RuleSwitch(LiveLab lab) {
    private static final String KEY = "rule-off";

    /** The rule that is off in this lab. */
    public Optional<SafetyRule> find() {
        return lab.folder().saved(KEY).flatMap(SafetyRule::parse);
    }

    /** Marks the data directories as those of a challenge, before any node has run. */
    public void prepare() {
        try {
            for (var node : lab.spec().nodes()) {
                new ChallengeData(lab.placement(node).data().onHost()).mark();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Turns the rule off at all running nodes. The warning comes first, and stays if one refuses.
     */
    public void turnOff(SafetyRule rule) {
        lab.folder().save(KEY, rule.toString());
        for (var node : lab.spec().nodes()) {
            if (lab.process(node).filter(it -> !it.paused()).isPresent()) {
                send(node, rule);
            }
        }
    }

    /** A node starts with all rules, so a restarted one has to be told again. */
    public void restore() {
        find().ifPresent(this::turnOff);
    }

    private void send(NodeSpec node, SafetyRule rule) {
        try {
            new LabSocket(lab.placement(node).data().onHost()).send(ChallengeData.RULE_OFF + rule);
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "%s keeps the rule %s (%s): run `labctl lesson retry`"
                            .formatted(node.name(), rule, IoErrors.describe(e)),
                    e);
        }
    }
}
