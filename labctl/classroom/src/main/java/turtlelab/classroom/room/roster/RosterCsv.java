package turtlelab.classroom.room.roster;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.classroom.room.message.SeatDetails.IncidentResult;

/** An RFC 4180 export of the roster. */
public final class RosterCsv {
    private static final String HEADER = "seat,name,lesson,step,minutes,attempts,hints,state,lab_seat,failing_check,"
            + "finished,lessons,predictions,incidents\r\n";

    /**
     * Where a spreadsheet would begin a formula: at the start, or behind a separator that it takes
     * instead of ours. Some read the wide forms of the signs, too.
     */
    private static final Pattern FORMULA = Pattern.compile("(^|[;,])(?=[\\s\\p{Z}\"]*[-=+@＝＋－＠])");

    private RosterCsv() {}

    /** A line for each seat, in their order. */
    public static String of(List<RosterRow> rows) {
        return rows.stream()
                .sorted(Comparator.comparingInt(RosterRow::seat))
                .map(RosterCsv::line)
                .collect(Collectors.joining("", HEADER, ""));
    }

    private static String line(RosterRow row) {
        var details = row.details();
        var history = row.history();
        return String.join(
                        ",",
                        String.valueOf(row.seat()),
                        cell(row.name()),
                        cell(row.lesson()),
                        String.valueOf(row.step()),
                        String.valueOf(row.seconds() / 60),
                        String.valueOf(row.attempts()),
                        String.valueOf(row.hints()),
                        row.state().toString(),
                        details.labSeat() == 0 ? "" : String.valueOf(details.labSeat()),
                        cell(details.failingCheck()),
                        list(history.finished().stream()),
                        list(history.lessons().stream().map(SeatHistory.LessonResult::describe)),
                        list(history.predictions().stream().map(SeatHistory.Prediction::describe)),
                        list(history.incidents().stream().map(IncidentResult::describe)))
                + "\r\n";
    }

    private static String list(Stream<String> items) {
        return cell(items.collect(Collectors.joining("; ")));
    }

    static String cell(String text) {
        var inert = FORMULA.matcher(text).replaceAll("$1'");
        return inert.matches("[^\",;]*") ? inert : '"' + inert.replace("\"", "\"\"") + '"';
    }
}
