package turtlelab.labctl.cli.fault;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.FaultPrinter;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.schedule.RandomScript;
import turtlelab.labctl.fault.schedule.ScriptCatalog;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.TerminalTable;

/** {@code labctl fault list}. */
@Command(
        name = "list",
        header = "List the active faults, all fault kinds, or the scripts.",
        footer = {"%nExamples:", "  labctl fault list", "  labctl fault list --kinds --engine etcd"})
final class FaultListCommand implements Callable<Integer> {
    private static final String INCIDENT_NOTICE = "What the incident has broken is not listed."
            + " `labctl fault heal KIND NODE` repairs a link, a disk or a clock that you can name.";

    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(names = "--kinds", description = "List all kinds of fault, and whether this lab supports them.")
    private boolean kinds;

    @Option(names = "--scripts", description = "List the fault scripts that come with labctl.")
    private boolean scripts;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    private final ArrayNode all = JsonNodeFactory.instance.arrayNode();

    @Override
    public Integer call() {
        var lines = kinds ? kinds() : scripts ? scripts() : active();
        (json ? List.of(Json.pretty(all)) : lines)
                .forEach(options.session().streams().out()::println);
        return ExitCodes.OK;
    }

    private List<String> active() {
        var lab = options.existing();
        LabProvider.of(lab).activeFaults().forEach(it -> all.add(FaultPrinter.json(it)));
        var lines = FaultPrinter.lines(lab);
        if (lab.folder().hidesCauses()) {
            return Stream.concat(lines.stream(), Stream.of("This lesson does not list its own faults."))
                    .toList();
        }
        if (new IncidentStore(lab.folder()).isOpenInThisLab()) {
            return Stream.concat(lines.stream(), Stream.of(INCIDENT_NOTICE)).toList();
        }
        return lines.isEmpty() ? List.of("No fault is active.") : lines;
    }

    private List<String> kinds() {
        var supported = new SupportedFaults(options.planned(Optional.empty()));
        var table = new TerminalTable("FAULT", "WHAT HAPPENS", "HERE");
        var byRequirement = new LinkedHashMap<String, List<String>>();
        for (var kind : FaultKind.values()) {
            table.row(kind.usage(), kind.description(), supported.supports(kind) ? "yes" : "no");
            byRequirement
                    .computeIfAbsent(kind.requirement().where(), _ -> new ArrayList<>())
                    .add(kind.label());
            all.addObject()
                    .put("kind", kind.toString())
                    .put("usage", kind.usage())
                    .put("meaning", kind.description())
                    .put("possible", supported.supports(kind))
                    .put("with", kind.requirement().where());
        }
        var lines = new ArrayList<>(table.lines(options.session().terminal().width()));
        byRequirement.forEach(
                (where, names) -> lines.addAll(List.of("", "With " + where + ":", "  " + String.join(", ", names))));
        return lines;
    }

    private List<String> scripts() {
        var about = new LinkedHashMap<>(Map.of(RandomScript.NAME, "Random faults; the same for the same --seed."));
        new ScriptCatalog(options.session().folder()).builtIn().forEach(it -> about.put(it.name(), it.about()));
        var table = new TerminalTable("SCRIPT", "WHAT HAPPENS");
        about.forEach((name, what) -> {
            table.row(name, what);
            all.addObject().put("name", name).put("about", what);
        });
        return table.lines(options.session().terminal().width());
    }
}
