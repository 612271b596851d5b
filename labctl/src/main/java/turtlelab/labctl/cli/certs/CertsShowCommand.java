package turtlelab.labctl.cli.certs;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.join.base.Json;
import turtlelab.join.text.Printable;
import turtlelab.join.tls.Holder;
import turtlelab.labctl.cert.Inspection;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.cli.open.Session;
import turtlelab.labctl.lab.action.Certify;
import turtlelab.labctl.render.Table;

/** {@code labctl certs show}. */
@Command(
        name = "show",
        header = "Show the subject and expiry date of each certificate.",
        description = "Node certificates are read from the nodes.",
        footer = {"%nExamples:", "  labctl certs show", "  labctl certs show --json"})
final class CertsShowCommand implements Callable<Integer> {
    @Mixin private final LabOptions options = new LabOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        var lab = options.planned(Optional.empty());
        var certify = new Certify(lab);
        if (json) {
            options.session().streams().out().println(json(certify.inspect()));
        } else {
            print(certify, options.session());
        }
        return ExitCodes.OK;
    }

    static void print(Certify certify, Session session) {
        var table = new Table("NAME", "STATE", "EXPIRES", "DAYS", "FOR");
        for (var it : certify.inspect()) {
            table.row(
                    it.bearer().name(),
                    state(it),
                    it.holder()
                            .map(one -> LocalDate.ofInstant(one.end(), ZoneOffset.UTC).toString())
                            .orElse("-"),
                    String.valueOf(it.daysLeft()),
                    it.holder().map(CertsShowCommand::whom).orElse("-"));
        }
        table.lines(session.terminal().width()).forEach(session.streams().out()::println);
        session.streams()
                .out()
                .println("NAME.pem and NAME.key are in " + certify.lab().authority().folder());
    }

    private static String state(Inspection it) {
        return it.flaw().isEmpty() ? "good" : it.flaw();
    }

    private static String whom(Holder holder) {
        var whom =
                holder.hosts().isEmpty() ? holder.commonName() : String.join(" ", holder.hosts());
        return whom.isEmpty() ? "no user" : Printable.line(whom);
    }

    private static String json(List<Inspection> inspections) {
        var all = JsonNodeFactory.instance.arrayNode();
        for (var it : inspections) {
            var one = all.addObject().put("name", it.bearer().name()).put("state", state(it));
            it.holder()
                    .ifPresent(
                            holder -> {
                                one.put("expires", holder.end().toString())
                                        .put("commonName", holder.commonName());
                                one.put(
                                        "serial",
                                        holder.certificate().getSerialNumber().toString(16));
                                holder.hosts().forEach(one.putArray("hosts")::add);
                            });
        }
        return Json.pretty(all);
    }
}
