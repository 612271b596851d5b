package turtlelab.labctl.cli.incident;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.classroom.incident.IncidentCatalog;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.ExitCodes;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.TerminalTable;

/** {@code labctl incident list}. */
@Command(
        name = "list",
        header = "List the incidents and their pager messages.",
        footer = {"%nExample:", "  labctl incident list"})
final class IncidentListCommand implements Callable<Integer> {
    @Mixin private final SessionMixin run = new SessionMixin();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        var table = new TerminalTable("NAME", "PAR", "PAGER MESSAGE");
        var all = JsonNodeFactory.instance.arrayNode();
        for (var incident : IncidentCatalog.all()) {
            table.row(incident.name(), incident.par().toString(), incident.headline());
            all.addObject()
                    .put("name", incident.name())
                    .put("headline", incident.headline())
                    .put("parSeconds", incident.par().millis() / 1000)
                    .put("parSteps", incident.par().steps());
        }
        (json ? List.of(Json.pretty(all)) : table.lines(run.session().terminal().width()))
                .forEach(run::print);
        return ExitCodes.OK;
    }
}
