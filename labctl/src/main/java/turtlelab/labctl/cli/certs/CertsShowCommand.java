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
import turtlelab.common.base.Json;
import turtlelab.common.text.Printable;
import turtlelab.common.tls.CertificateInfo;
import turtlelab.labctl.cert.CertStatus;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.LabCertificates;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.TerminalTable;

/** {@code labctl certs show}. */
@Command(
        name = "show",
        header = "Show the subject and expiry date of each certificate.",
        description = "Node certificates are read from the nodes.",
        footer = {"%nExamples:", "  labctl certs show", "  labctl certs show --json"})
final class CertsShowCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        var lab = options.planned(Optional.empty());
        var certs = new LabCertificates(lab);
        if (json) {
            options.session().streams().out().println(json(certs.inspect()));
        } else {
            print(certs, options.session());
        }
        return ExitCodes.OK;
    }

    static void print(LabCertificates certs, CliSession session) {
        var table = new TerminalTable("NAME", "STATE", "EXPIRES", "DAYS", "FOR").withOptional("DAYS", "EXPIRES");
        for (var it : certs.inspect()) {
            table.row(
                    it.subject().name(),
                    it.defect().phrase(),
                    it.info()
                            .map(one -> LocalDate.ofInstant(one.notAfter(), ZoneOffset.UTC)
                                    .toString())
                            .orElse("-"),
                    String.valueOf(it.daysLeft()),
                    it.info().map(CertsShowCommand::issuedTo).orElse("-"));
        }
        table.lines(session.terminal().width()).forEach(session.streams().out()::println);
        session.streams()
                .out()
                .println("NAME.pem and NAME.key are in "
                        + certs.lab().authority().folder());
    }

    private static String issuedTo(CertificateInfo info) {
        var issuedTo = info.hosts().isEmpty() ? info.commonName() : String.join(" ", info.hosts());
        return issuedTo.isEmpty() ? "no user" : Printable.line(issuedTo);
    }

    private static String json(List<CertStatus> inspections) {
        var all = JsonNodeFactory.instance.arrayNode();
        for (var it : inspections) {
            var one = all.addObject()
                    .put("name", it.subject().name())
                    .put("state", it.defect().phrase());
            it.info().ifPresent(info -> {
                one.put("expires", info.notAfter().toString()).put("commonName", info.commonName());
                one.put("serial", info.certificate().getSerialNumber().toString(16));
                info.hosts().forEach(one.putArray("hosts")::add);
            });
        }
        return Json.pretty(all);
    }
}
