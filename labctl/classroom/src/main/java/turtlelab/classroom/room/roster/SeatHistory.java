package turtlelab.classroom.room.roster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.classroom.room.message.RoomText;
import turtlelab.classroom.room.message.SeatDetails.IncidentResult;
import turtlelab.classroom.room.message.SeatMessage;

/** The record of one seat, collected from its reports, oldest first. Texts are safe to print. */
public record SeatHistory(
        List<String> finished,
        List<LessonResult> lessons,
        List<Prediction> predictions,
        List<IncidentResult> incidents) {
    static final int MAX_ITEMS = 200;

    /** The last report from one lesson. */
    public record LessonResult(String lesson, int step, int attempts, int hints) {
        String describe() {
            return "%s: step %d, attempts %d, hints %d".formatted(lesson, step, attempts, hints);
        }
    }

    /** The number of the answer chosen in one step. */
    public record Prediction(String lesson, int step, int answer) {
        String describe() {
            return "%s step %d: %d".formatted(lesson, step, answer);
        }
    }

    /** An empty record. */
    public SeatHistory() {
        this(List.of(), List.of(), List.of(), List.of());
    }

    SeatHistory with(SeatMessage.At at) {
        var details = at.details();
        var name = RoomText.escape(at.lesson());
        Stream<LessonResult> lesson = name.isEmpty()
                ? Stream.empty()
                : Stream.of(new LessonResult(name, at.step(), at.attempts(), at.hints()));
        var prediction =
                Stream.of(new Prediction(name, at.step(), details.prediction())).filter(it -> it.answer() > 0);
        return new SeatHistory(
                merged(finished, details.finished().stream(), it -> it),
                merged(lessons, lesson, LessonResult::lesson),
                merged(predictions, prediction, it -> List.of(it.lesson(), it.step())),
                merged(incidents, details.incidents().stream(), IncidentResult::began));
    }

    private static <T> List<T> merged(List<T> known, Stream<T> reported, Function<T, ?> key) {
        var byKey = new LinkedHashMap<Object, T>();
        Stream.concat(known.stream(), reported).forEach(it -> byKey.put(key.apply(it), it));
        return byKey.values().stream()
                .skip(Math.max(0, byKey.size() - MAX_ITEMS))
                .toList();
    }
}
