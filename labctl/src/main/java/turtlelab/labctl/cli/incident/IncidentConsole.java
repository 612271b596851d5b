package turtlelab.labctl.cli.incident;

import java.util.List;
import turtlelab.classroom.incident.AttemptRecord;
import turtlelab.classroom.incident.IncidentReport;
import turtlelab.classroom.incident.run.IncidentEnvironment;
import turtlelab.classroom.incident.run.IncidentSession;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.lesson.ExerciseFinder;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;

/** A helper of the incident commands that finds the open incident and prints it. */
record IncidentConsole(LabOptions options, boolean json) {
    ExerciseFinder finder() {
        return new ExerciseFinder(options.session(), true);
    }

    IncidentStore store() {
        return new IncidentStore(options.folder());
    }

    IncidentSession session() {
        return IncidentSession.of(IncidentEnvironment.of(options.workspace()))
                .orElseThrow(() -> OptionValues.invalid("no incident is open: " + nextSteps()));
    }

    private String nextSteps() {
        return "`labctl incident start --random` begins one"
                + (store().last().isPresent() ? ", `labctl incident report` shows the last" : "");
    }

    void status() throws InterruptedException {
        var session = IncidentSession.of(IncidentEnvironment.of(options.workspace()));
        if (session.isEmpty()) {
            print(json ? "{ \"state\" : \"none\" }" : "No incident is open: " + nextSteps() + ".");
            return;
        }
        var gauges = session.get().symptoms();
        var report = new IncidentReport(session.get().report());
        if (json) {
            var node = report.json();
            gauges.forEach(node.putArray("shop")::add);
            print(Json.pretty(node));
        } else {
            report.pager(gauges, width()).forEach(this::print);
            print("");
            print("Repair it, then run `labctl incident finish`. Stuck? `labctl incident hint`");
        }
    }

    void printReport(AttemptRecord attemptRecord) {
        var report = new IncidentReport(attemptRecord);
        (json ? List.of(Json.pretty(report.json())) : report.debrief(width())).forEach(this::print);
    }

    int width() {
        return options.session().terminal().width();
    }

    void print(String line) {
        options.session().streams().out().println(line);
    }
}
