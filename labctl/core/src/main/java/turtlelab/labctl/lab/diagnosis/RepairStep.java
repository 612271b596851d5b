package turtlelab.labctl.lab.diagnosis;

import java.util.List;
import java.util.stream.Stream;
import turtlelab.common.host.UserShell;
import turtlelab.drivers.api.NodeSpec;

/**
 * One step of a repair.
 *
 * @param command the arguments of labctl; empty for a step that the user takes by other means
 * @param remark a phrase that follows the command, or else the whole instruction
 */
public record RepairStep(Action action, List<String> command, String remark, Loss loss) {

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

    /** What the cluster can lack after a step. No step deletes files: old data is moved aside. */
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
        return new RepairStep(action, List.of(command), "", Loss.NONE);
    }

    static RepairStep manual(Action action, String instruction) {
        return new RepairStep(action, List.of(), instruction, Loss.NONE);
    }

    RepairStep withArguments(List<String> more) {
        return new RepairStep(
                action, Stream.concat(command.stream(), more.stream()).toList(), remark, loss);
    }

    RepairStep on(List<NodeSpec> nodes) {
        return withArguments(nodes.stream().map(NodeSpec::name).toList());
    }

    RepairStep withRemark(String text) {
        return new RepairStep(action, command, text, loss);
    }

    RepairStep withLoss(Loss other) {
        return new RepairStep(action, command, remark, other);
    }

    /** The instruction for the user, with the warning of a loss. */
    public String describe() {
        var text = command.isEmpty()
                ? remark
                : "run `labctl %s` %s"
                        .formatted(UserShell.current().join(command), remark)
                        .strip();
        return loss == Loss.NONE ? text : text + ". " + loss.warning;
    }
}
