package turtlelab.labctl.cli.lifecycle;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.InParallel;
import turtlelab.common.base.Json;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.lab.registry.LabDescriptor;
import turtlelab.labctl.lab.registry.LabRegistry;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.TerminalTable;

/** {@code labctl labs}. */
@Command(
        name = "labs",
        header = "List the labs on this machine: seat, user, health, folder.",
        description = "Shows the labs of all users."
                + " Health is a question mark if nodes are not on their own loopback addresses,"
                + " or require certificates; run `labctl status` in that lab's folder instead.",
        footer = {"%nExamples:", "  labctl labs", "  labctl labs --json"})
public final class LabsCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** A lab, and how many of its nodes serve, if that is known. */
    private record Row(LabRegistry.Entry lab, Optional<Integer> healthy) {}

    @Override
    public Integer call() throws InterruptedException {
        var rows = probe(run.session().registry().labs());
        if (json) {
            run.print(json(rows));
        } else if (rows.isEmpty()) {
            run.printErr("No lab exists on this machine: `labctl up` creates one.");
        } else {
            table(rows).lines(run.session().terminal().width()).forEach(run::print);
        }
        return ExitCodes.OK;
    }

    private List<Row> probe(List<LabRegistry.Entry> labs) throws InterruptedException {
        var all = labs.stream()
                .flatMap(it -> it.descriptor().endpoints().stream())
                .toList();
        var own = labs.stream()
                .map(LabRegistry.Entry::descriptor)
                .filter(LabDescriptor::livesOnLoopback)
                .flatMap(it -> it.endpoints().stream())
                .filter(it -> Collections.frequency(all, it) == 1)
                .toList();
        var serving = serving(own);
        var rows = new ArrayList<Row>();
        for (var lab : labs) {
            var urls = lab.descriptor().endpoints();
            int healthy = countMainCluster(urls.stream()
                    .filter(it -> serving.contains(it) && !isDisplaced(lab, it))
                    .toList());
            rows.add(new Row(lab, own.containsAll(urls) ? Optional.of(healthy) : Optional.empty()));
        }
        return rows;
    }

    /** Only the user's own labs can be told from another program at their addresses. */
    private boolean isDisplaced(LabRegistry.Entry entry, String url) {
        if (!entry.user().equals(System.getProperty("user.name"))) {
            return false;
        }
        try {
            var folder = entry.descriptor().folder();
            var spec = folder.recorded().filter(it -> it.driver().equals(LocalDriver.NAME));
            if (spec.isEmpty()) {
                return false;
            }
            var driver = run.session().drivers().open(LocalDriver.NAME, folder.path());
            var lab = new LiveLab(spec.get(), folder, driver, run.session().context());
            return lab.spec().nodes().stream().anyMatch(it -> lab.endpoint(it).equals(url) && lab.isDisplaced(it));
        } catch (LabException _) { // its record is damaged
            return false;
        }
    }

    private static List<String> serving(List<String> urls) throws InterruptedException {

        var responses = InParallel.map(urls, url -> new NodeClient(url, TIMEOUT).health());
        return IntStream.range(0, urls.size())
                .filter(i -> responses.get(i) instanceof NodeResult.Success)
                .mapToObj(urls::get)
                .toList();
    }

    /** Nodes that form other clusters are of no use to this one. */
    private static int countMainCluster(List<String> serving) throws InterruptedException {
        return serving.size() - ClusterProbe.countOutsiders(serving, TIMEOUT);
    }

    private static TerminalTable table(List<Row> rows) {
        var table = new TerminalTable("SEAT", "USER", "HEALTHY", "ENGINE", "DRIVER", "FIRST NODE", "FOLDER")
                .withOptional("DRIVER", "ENGINE", "FIRST NODE");
        for (var row : rows) {
            var info = row.lab().descriptor();
            table.row(
                    row.lab().seat().map(Seat::toString).orElse("-"),
                    row.lab().user(),
                    row.healthy().map(String::valueOf).orElse("?")
                            + " of "
                            + info.endpoints().size(),
                    info.engine(),
                    info.driver(),
                    info.endpoints().getFirst().replace("http://", ""),
                    info.home().toString());
        }
        return table;
    }

    private static String json(List<Row> rows) {
        var labs = JsonNodeFactory.instance.arrayNode();
        for (var row : rows) {
            var info = row.lab().descriptor();
            var lab = labs.addObject();
            row.lab().seat().ifPresent(it -> lab.put("seat", it.number()));
            lab.put("user", row.lab().user()).put("folder", info.home().toString());
            lab.put("engine", info.engine()).put("driver", info.driver());
            info.endpoints().forEach(lab.putArray("endpoints")::add);
            row.healthy().ifPresent(it -> lab.put("healthy", it));
        }
        return Json.pretty(labs);
    }
}
