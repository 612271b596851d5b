package turtlelab.labctl.cli.auto;

import java.util.List;
import turtlelab.common.membership.auto.DecisionLogEntry;
import turtlelab.labctl.render.TerminalTable;

/** A table of an automatic cluster's decision history. */
final class DecisionTable {
    private DecisionTable() {}

    static List<String> of(List<DecisionLogEntry> entries, int width) {
        var table = new TerminalTable("NUMBER", "TERM", "DECISION", "MEMBERS", "WANTED", "WHY");
        for (var entry : entries) {
            table.row(
                    "" + entry.number(),
                    "" + entry.term(),
                    entry.did(),
                    "" + entry.members(),
                    "" + entry.wanted(),
                    entry.why());
        }
        return table.lines(width);
    }
}
