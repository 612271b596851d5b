package turtlelab.labctl.cli.incident;

import java.util.List;
import turtlelab.classroom.incident.Account;
import turtlelab.classroom.incident.Catalogue;
import turtlelab.classroom.incident.Incident;
import turtlelab.classroom.incident.Report;
import turtlelab.join.base.Json;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.fault.kind.Misspoken;
import turtlelab.labctl.incident.Dossier;
import turtlelab.labctl.incident.Duty;

/**
 * A helper of the incident commands that finds the open incident and prints it.
 */
record Pager(LabOptions options, boolean json) {
    static Incident named(String name) {
        var names = Catalogue.all().stream().map(Incident::name).toList();
        return Catalogue.named(Misspoken.oneOf("incident", name, names)).orElseThrow();
    }

    Dossier dossier() {
        return new Dossier(options.folder());
    }

    Duty duty() {
        return Duty.of(dossier(), options::ifRaised)
                .orElseThrow(() -> Given.wrong("no incident is open: " + whatNext()));
    }

    private String whatNext() {
        return "`labctl incident start --random` begins one"
                + (dossier().last().isPresent() ? ", `labctl incident report` shows the last" : "");
    }

    void status() throws InterruptedException {
        var duty = Duty.of(dossier(), options::ifRaised);
        if (duty.isEmpty()) {
            print(json ? "{ \"state\" : \"none\" }" : "No incident is open: " + whatNext() + ".");
            return;
        }
        var gauges = duty.get().gauges();
        var report = new Report(duty.get().account());
        if (json) {
            var told = report.json();
            gauges.forEach(told.putArray("shop")::add);
            print(Json.pretty(told));
        } else {
            report.pager(gauges, width()).forEach(this::print);
            print("");
            print("Repair it, then run `labctl incident finish`. Stuck? `labctl incident hint`");
        }
    }

    void debrief(Account account) {
        var report = new Report(account);
        (json ? List.of(Json.pretty(report.json())) : report.debrief(width())).forEach(this::print);
    }

    int width() {
        return options.session().terminal().width();
    }

    void print(String line) {
        options.session().streams().out().println(line);
    }
}
