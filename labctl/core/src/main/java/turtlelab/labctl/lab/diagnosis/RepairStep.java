package turtlelab.labctl.lab.diagnosis;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.host.UserShell;
import turtlelab.drivers.api.NodeSpec;

/**
 * One step of a repair.
 *
 * @param command the arguments of labctl; empty for a step that the user takes by other means
 * @param remark a phrase that follows the command, or else the whole instruction
 * @param choices the steps of which the user takes one, if labctl cannot tell which is right
 */
public record RepairStep(Action action, List<String> command, String remark, Loss loss, List<RepairStep> choices) {

    /** What a step does. */
    public enum Action {
        HEAL("heal"),
        RESUME("resume"),
        START("start"),
        RESTART("restart"),
        RESET_SETTING("reset-setting"),
        RENEW_CERTIFICATE("renew-certificate"),
        REPAIR_HOST("repair-host"),
        CHANGE_MEMBER("change-member"),
        FREE_SPACE("free-space"),
        DISARM_ALARM("disarm-alarm"),
        SAVE_SNAPSHOT("save-snapshot"),
        STOP("stop"),
        REPLAY_WAL("replay-wal"),
        CHOOSE("choose"),
        REPLACE("replace"),
        FORCE_NEW_CLUSTER("force-new-cluster"),
        RESTORE("restore"),
        BEGIN_EMPTY("begin-empty"),
        INVESTIGATE("investigate");

        private final String id;

        Action(String id) {
            this.id = id;
        }

        /** The name in JSON. */
        public String id() {
            return id;
        }
    }

    /**
     * What the cluster can lack after a step. Old data is moved aside, and a step says if that displaces an earlier
     * copy.
     */
    public enum Loss {
        NONE("none", ""),
        OLD_REVISIONS("old-revisions", "The old revisions are dropped"),
        UNSHARED_KEYS("unshared-keys", "Keys that the remaining cluster lacks are lost"),
        LAST_WRITES("last-writes", "Writes that this database lacks are lost, such as the last ones before a crash"),
        ALL_KEYS("all-keys", "The cluster then has no keys");

        private final String id;
        private final String warning;

        Loss(String id, String warning) {
            this.id = id;
            this.warning = warning;
        }

        /** The name in JSON. */
        public String id() {
            return id;
        }
    }

    static RepairStep run(Action action, String... command) {
        return new RepairStep(action, List.of(command), "", Loss.NONE, List.of());
    }

    static RepairStep manual(Action action, String instruction) {
        return new RepairStep(action, List.of(), instruction, Loss.NONE, List.of());
    }

    /** A step that leaves the decision to the user, for this reason. Its loss is the greatest of its choices'. */
    static RepairStep choose(String reason, List<RepairStep> choices) {
        var loss =
                Collections.max(choices, Comparator.comparing(RepairStep::loss)).loss();
        return new RepairStep(Action.CHOOSE, List.of(), reason, loss, choices);
    }

    RepairStep withArguments(List<String> more) {
        return new RepairStep(
                action, Stream.concat(command.stream(), more.stream()).toList(), remark, loss, choices);
    }

    RepairStep on(List<NodeSpec> nodes) {
        return withArguments(nodes.stream().map(NodeSpec::name).toList());
    }

    RepairStep withRemark(String text) {
        return new RepairStep(action, command, text, loss, choices);
    }

    RepairStep withLoss(Loss other) {
        return new RepairStep(action, command, remark, other, choices);
    }

    /** The instruction for the user, with the warning of a loss. */
    public String describe() {
        var text = describeAction();
        return loss == Loss.NONE ? text : text + ". " + loss.warning;
    }

    private String describeAction() {
        if (!choices.isEmpty()) {
            return choices.stream()
                    .map(RepairStep::describeAction)
                    .collect(Collectors.joining(", or ", remark + ": either ", ""));
        }
        return command.isEmpty()
                ? remark
                : "run `labctl %s` %s"
                        .formatted(UserShell.current().join(command), remark)
                        .strip();
    }
}
