package turtlelab.labctl.cli.incident;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.lesson.ExerciseFinder;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.TerminalTable;

/** {@code labctl incident list}. */
@Command(
        name = "list",
        header = "List the incidents and their pager messages.",
        footer = {"%nExample:", "  labctl incident list"})
final class IncidentListCommand implements Callable<Integer> {
    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Parameters(
            arity = "0..1",
            paramLabel = "PACK",
            description = "A pack or a folder of incidents (default: the built-in incidents).")
    private @Nullable Path pack;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        var table = new TerminalTable("NAME", "PAR", "PAGER MESSAGE");
        var all = JsonNodeFactory.instance.arrayNode();
        var origin = Optional.ofNullable(pack).map(run.session().folder()::resolve);
        for (var files : new ExerciseFinder(run.session(), true).catalog(origin).sources()) {
            var incident = files.parseIncident().incident();
            table.row(incident.name(), incident.par().toString(), incident.headline());
            all.addObject()
                    .put("name", incident.name())
                    .put("headline", incident.headline())
                    .put("parSeconds", incident.par().millis() / 1000)
                    .put("parSteps", incident.par().steps());
        }
        (json ? List.of(Json.pretty(all)) : table.lines(run.session().terminal().width())).forEach(run::print);
        return ExitCodes.OK;
    }
}
