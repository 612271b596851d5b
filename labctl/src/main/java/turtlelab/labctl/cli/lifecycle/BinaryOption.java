package turtlelab.labctl.cli.lifecycle;

import java.util.List;
import picocli.CommandLine.Option;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.CliSession;

/** The option that chooses a real etcd program. */
final class BinaryOption {
    @Option(
            names = "--binary",
            paramLabel = "FILE",
            description = "The etcd program to run (3.4 or later), or etcd@VERSION."
                    + " The lab remembers it (default for a new lab: the etcd on the PATH).")
    private String binary = "";

    /** Takes the version that {@code --engine} names. */
    void resolve(LabOptions options) {
        var named = options.engineChoice().binary();
        if (named.isPresent() && isGiven() && !named.get().equals(binary)) {
            throw OptionValues.invalid("--engine %s names a program too: leave out --binary".formatted(named.get()));
        }
        binary = named.orElse(binary);
    }

    boolean isGiven() {
        return !binary.isEmpty();
    }

    /** The lab with this program on these nodes. */
    LabSpec applyTo(LabSpec lab, List<NodeSpec> nodes, CliSession session) {
        if (!isGiven()) {
            return lab;
        }
        if (lab.engine() != Engine.ETCD) {
            throw OptionValues.invalid("--binary chooses a real etcd: create the lab with --engine etcd,"
                    + " and keep existing data with `labctl ctl snapshot save FILE` and `up --from FILE`");
        }
        return lab.withBinary(
                nodes,
                binary.contains("/")
                        ? session.folder().resolve(binary).normalize().toString()
                        : binary);
    }

    /** The lab to create; an existing one must have this program already. */
    LiveLab toCreate(LiveLab lab, CliSession session) {
        var wanted = applyTo(lab.spec(), lab.spec().nodes(), session);
        if (wanted.equals(lab.spec())) {
            return lab;
        }
        if (lab.folder().isRecorded()) {
            throw LabException.refused(
                    "this lab runs another etcd: `labctl restart --binary %s` upgrades it".formatted(binary));
        }
        return lab.withSpec(wanted);
    }
}
