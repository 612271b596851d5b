package turtlelab.labctl.cli.room;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.classroom.agenda.LessonPlans;
import turtlelab.classroom.room.roster.PredictionTally;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.room.roster.RosterCsv;
import turtlelab.classroom.room.roster.RosterRow;
import turtlelab.classroom.room.trainer.TrainerCommand;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.TerminalTable;

/** {@code labctl room show}. */
@Command(
        name = "show",
        header = "List the seats of your room: raised hands first, then who is stuck.",
        description = "This still works for 24 hours after the room has closed.",
        footer = {
            "%nExamples:",
            "  labctl room show",
            "  labctl room show --csv >class.csv",
            "  labctl room show --steps >steps.csv"
        })
final class RoomShowCommand extends BaseRoomCommand {
    @Option(names = "--csv", description = "Print CSV.")
    private boolean csv;

    @Option(names = "--steps", description = "Print CSV with a line for each seat and step.")
    private boolean steps;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    void run() {
        if ((csv || steps) && json) {
            throw OptionValues.invalid("choose one: --csv or --json");
        }
        if (steps) {
            var text = room().send(new TrainerCommand.Export(true), TrainerCommand.Exported.class)
                    .map(TrainerCommand.Exported::csv)
                    .orElseGet(() -> loadStored().exportSteps());
            options.session().streams().out().writeBytes(text.getBytes(UTF_8));
            return;
        }
        var open = room().show();
        var shown = open.orElseGet(this::stored);
        var rows = shown.seats();
        if (csv) {
            var bytes = RosterCsv.of(rows).getBytes(UTF_8);
            options.session().streams().out().writeBytes(bytes);
        } else if (json) {
            print(Json.write(shown));
        } else {
            open.ifPresent(it -> print(
                    it.link().isEmpty() ? invitation(it.address(), it.code()) : "Participants open: " + it.link()));
            table(rows).forEach(this::print);
            rows.stream().flatMap(RoomShowCommand::remarks).forEach(this::print);
            shown.predictions().forEach(this::printTally);
        }
    }

    private void printTally(PredictionTally tally) {
        print("");
        print("Predictions in %s, step %d: %s".formatted(tally.lesson(), tally.step(), tally.ask()));
        for (var answer : tally.answers()) {
            print("%4d  %s%s".formatted(answer.seats(), answer.text(), answer.right() ? " (correct)" : ""));
        }
    }

    private TrainerCommand.Shown stored() {
        var roster = loadStored();
        return new TrainerCommand.Shown(
                "", "", roster.rows(), roster.predictions(), List.of(), List.of(), "", List.of());
    }

    private RoomRoster loadStored() {
        var roster = new RoomRoster(
                room().store(),
                LessonPlans.plans(options.session()),
                LessonPlans.incidents(options.session()),
                InstantSource.system(),
                new SecureRandom());
        if (roster.rows().isEmpty()) {
            agent().removeIfEmpty();
            throw closed();
        }
        printErr("The room is closed. This is what it has stored.");
        return roster;
    }

    private List<String> table(List<RosterRow> rows) {
        if (rows.isEmpty()) {
            return List.of("Nobody has joined yet.");
        }
        var table = new TerminalTable("SEAT", "NAME", "STATE", "LESSON", "STEP", "SINCE", "ATTEMPTS", "HINTS")
                .withOptional("HINTS", "ATTEMPTS", "SINCE");
        rows.forEach(row -> table.row(cells(row)));
        return table.lines(options.session().terminal().width());
    }

    private static String[] cells(RosterRow row) {
        var step = row.step() + (row.steps() == 0 ? "" : "/" + row.steps());
        var since = RosterRow.formatSeconds(row.seconds());
        var who = Stream.of(
                String.valueOf(row.seat()),
                row.name().isEmpty() ? "-" : row.name(),
                row.state() + (row.hand() ? ", hand" : ""));
        var where = Stream.of(row.lesson(), step, since, row.attempts(), row.hints())
                .map(it -> row.lesson().isEmpty() ? "-" : it.toString());
        return Stream.concat(who, where).toArray(String[]::new);
    }

    /** Details that are too long for a table cell. */
    private static Stream<String> remarks(RosterRow row) {
        var hand = "hand up for " + RosterRow.formatSeconds(row.handSeconds());
        var asks = row.question().isEmpty() ? hand : hand + ": " + row.question();
        var details = row.details();
        boolean hasOtherNumber = details.labSeat() != 0 && details.labSeat() != row.seat();
        var remarks = Stream.of(
                row.hand() ? asks : "",
                row.remark(),
                hasOtherNumber ? "LAB_SEAT=" + details.labSeat() : "",
                details.failingCheck().isEmpty() ? "" : "not yet: " + details.failingCheck());
        var incidents = details.incidents().stream().map(it -> "incident " + it.describe());
        return Stream.concat(remarks, incidents)
                .filter(it -> !it.isEmpty())
                .map(it -> "seat " + row.seat() + ": " + it);
    }
}
