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
import turtlelab.join.base.Json;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.cli.open.PrintedFaults;
import turtlelab.labctl.fault.Faults;
import turtlelab.labctl.fault.Means;
import turtlelab.labctl.fault.kind.Kind;
import turtlelab.labctl.incident.Dossier;
import turtlelab.labctl.render.Progress;
import turtlelab.labctl.render.Table;
import turtlelab.labctl.script.RandomScript;
import turtlelab.labctl.script.Shelf;

/** {@code labctl fault list}. */
@Command(
        name = "list",
        header = "List the active faults, all fault kinds, or the scripts.",
        footer = {
            "%nExamples:",
            "  labctl fault list",
            "  labctl fault list --kinds --engine etcd"
        })
final class FaultListCommand implements Callable<Integer> {
    private static final String SECRET =
            "What the incident has broken is not listed. `labctl fault heal KIND NODE` repairs a"
                    + " link or a clock that you can name.";

    @Mixin private final LabOptions options = new LabOptions();

    @Option(names = "--kinds", description = "All kinds, and whether this lab supports them.")
    private boolean kinds;

    @Option(names = "--scripts", description = "The scripts that come with labctl.")
    private boolean scripts;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    private final ArrayNode all = JsonNodeFactory.instance.arrayNode();

    @Override
    public Integer call() {
        var lines = kinds ? kinds() : scripts ? scripts() : inForce();
        (json ? List.of(Json.pretty(all)) : lines)
                .forEach(options.session().streams().out()::println);
        return ExitCodes.OK;
    }

    private List<String> inForce() {
        var lab = options.raised();
        new Faults(lab, Progress.silent()).inForce().forEach(it -> all.add(PrintedFaults.json(it)));
        var lines = PrintedFaults.lines(lab);
        if (new Dossier(lab.folder()).isAtHome()) {
            return Stream.concat(lines.stream(), Stream.of(SECRET)).toList();
        }
        return lines.isEmpty() ? List.of("No fault is active.") : lines;
    }

    private List<String> kinds() {
        var means = new Means(options.planned(Optional.empty()));
        var table = new Table("FAULT", "WHAT HAPPENS", "HERE");
        var places = new LinkedHashMap<String, List<String>>();
        for (var kind : Kind.values()) {
            table.row(kind.usage(), kind.meaning(), means.allow(kind) ? "yes" : "no");
            places.computeIfAbsent(Means.where(kind), _ -> new ArrayList<>()).add(kind.label());
            all.addObject()
                    .put("kind", kind.toString())
                    .put("usage", kind.usage())
                    .put("meaning", kind.meaning())
                    .put("possible", means.allow(kind))
                    .put("with", Means.where(kind));
        }
        var lines = new ArrayList<>(table.lines(options.session().terminal().width()));
        places.forEach(
                (where, names) ->
                        lines.addAll(
                                List.of(
                                        "",
                                        "With " + where + ":",
                                        "  " + String.join(", ", names))));
        return lines;
    }

    private List<String> scripts() {
        var about =
                new LinkedHashMap<>(
                        Map.of(
                                RandomScript.NAME,
                                "Random faults; the same for the same --seed."));
        new Shelf(options.session().folder())
                .shipped()
                .forEach(it -> about.put(it.name(), it.about()));
        var table = new Table("SCRIPT", "WHAT HAPPENS");
        about.forEach(
                (name, what) -> {
                    table.row(name, what);
                    all.addObject().put("name", name).put("about", what);
                });
        return table.lines(options.session().terminal().width());
    }
}
