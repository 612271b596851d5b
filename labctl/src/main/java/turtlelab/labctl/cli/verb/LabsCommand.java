package turtlelab.labctl.cli.verb;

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
import turtlelab.join.base.InParallel;
import turtlelab.join.base.Json;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.ThisRun;
import turtlelab.labctl.client.Answer;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.lab.roster.Card;
import turtlelab.labctl.lab.roster.Roster;
import turtlelab.labctl.render.Table;

/** {@code labctl labs}. */
@Command(
        name = "labs",
        header = "List the labs on this machine: seat, user, health, folder.",
        description =
                "Shows the labs of all users. Health is a question mark if nodes are not on their own loopback addresses, or require certificates; run `labctl status` in that lab's folder instead.",
        footer = {"%nExamples:", "  labctl labs", "  labctl labs --json"})
public final class LabsCommand implements Callable<Integer> {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    @Mixin private final ThisRun run = new ThisRun();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** A lab, and how many of its nodes serve, if that is known. */
    private record Row(Roster.Entry lab, Optional<Integer> healthy) {}

    @Override
    public Integer call() throws InterruptedException {
        var rows = look(run.session().roster().labs());
        if (json) {
            run.print(json(rows));
        } else if (rows.isEmpty()) {
            run.tell("No lab exists on this machine: `labctl up` creates one.");
        } else {
            table(rows).lines(run.session().terminal().width()).forEach(run::print);
        }
        return ExitCodes.OK;
    }

    private static List<Row> look(List<Roster.Entry> labs) throws InterruptedException {
        var all = labs.stream().flatMap(it -> it.card().endpoints().stream()).toList();
        var own =
                labs.stream()
                        .map(Roster.Entry::card)
                        .filter(Card::livesOnLoopback)
                        .flatMap(it -> it.endpoints().stream())
                        .filter(it -> Collections.frequency(all, it) == 1)
                        .toList();
        var serving = serving(own);
        var rows = new ArrayList<Row>();
        for (var lab : labs) {
            var urls = lab.card().endpoints();
            int healthy = (int) urls.stream().filter(serving::contains).count();
            rows.add(new Row(lab, own.containsAll(urls) ? Optional.of(healthy) : Optional.empty()));
        }
        return rows;
    }

    private static List<String> serving(List<String> urls) throws InterruptedException {
        var http = NodeClient.transport();
        var answers = InParallel.map(urls, url -> new NodeClient(http, url, PATIENCE).health());
        return IntStream.range(0, urls.size())
                .filter(i -> answers.get(i) instanceof Answer.Given)
                .mapToObj(urls::get)
                .toList();
    }

    private static Table table(List<Row> rows) {
        var table =
                new Table("SEAT", "USER", "HEALTHY", "ENGINE", "DRIVER", "FIRST NODE", "FOLDER");
        for (var row : rows) {
            var card = row.lab().card();
            table.row(
                    row.lab().seat().map(Seat::toString).orElse("-"),
                    row.lab().user(),
                    row.healthy().map(String::valueOf).orElse("?")
                            + " of "
                            + card.endpoints().size(),
                    card.engine(),
                    card.driver(),
                    card.endpoints().getFirst().replace("http://", ""),
                    card.home().toString());
        }
        return table;
    }

    private static String json(List<Row> rows) {
        var labs = JsonNodeFactory.instance.arrayNode();
        for (var row : rows) {
            var card = row.lab().card();
            var lab = labs.addObject();
            row.lab().seat().ifPresent(it -> lab.put("seat", it.number()));
            lab.put("user", row.lab().user()).put("folder", card.home().toString());
            lab.put("engine", card.engine()).put("driver", card.driver());
            card.endpoints().forEach(lab.putArray("endpoints")::add);
            row.healthy().ifPresent(it -> lab.put("healthy", it));
        }
        return Json.pretty(labs);
    }
}
