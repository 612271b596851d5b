package turtlelab.labctl.lab.diagnosis;

import java.util.ArrayList;
import java.util.List;
import turtlelab.labctl.lab.status.ExitError;

/**
 * The finding for a node that no rule explains. It quotes the node's own error. It rules out only what was tested,
 * since a false exclusion sends the user away from the cause.
 */
record UnknownCause(Evidence evidence, NodeEvidence node) {
    /** For a node that has exited, with its error in the symptom. */
    Finding ofExit(String symptom) {
        var ruledOut = new ArrayList<String>();
        if (node.data().database() instanceof DatabaseState.Readable) {
            ruledOut.add("an unreadable database");
        }
        return describe(symptom, ruledOut);
    }

    /** For a node that runs, although enough others could form a quorum with it. */
    Finding ofCutOff() {
        var status = evidence.status();
        var ruledOut = new ArrayList<String>();
        if (node.network().arePortsTested()) {
            ruledOut.add("a port that is closed to labctl");
        }
        if (!status.members().isEmpty()) {
            ruledOut.add("too few running voters");
        }
        var error = node.log().run().error().map(it -> "; " + it.describe()).orElse("");
        return describe(status.report(node.node()).reason() + error, ruledOut);
    }

    private Finding describe(String symptom, List<String> ruledOut) {
        if (node.edits().isEmpty()) {
            ruledOut.add("edits of its settings file");
        }
        if (node.data().hasWal()) {
            ruledOut.add("a missing WAL");
        }
        if (areTlsFilesTested()) {
            ruledOut.add("its certificates with their keys and CA file");
        }
        var file = node.log().file().map(it -> " (it logs to " + it + ")").orElse("");
        var list = ruledOut.isEmpty() ? "" : "; ruled out: " + String.join(", ", ruledOut);
        return Finding.of(Cause.UNKNOWN, node.node(), symptom + file + ". The cause is unknown" + list);
    }

    /** The inspection reads the lab's files as they are now, which need not be those that the node has loaded. */
    private boolean areTlsFilesTested() {
        return !evidence.certificates().isEmpty()
                && node.edits().stream().noneMatch(it -> it.variable().endsWith("_FILE"))
                && node.log()
                        .run()
                        .error()
                        .filter(it -> it.kind() == ExitError.Kind.TLS)
                        .isEmpty();
    }
}
