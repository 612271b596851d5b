package turtlelab.classroom.room.roster;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import turtlelab.classroom.room.roster.LessonOutline.Question;
import turtlelab.classroom.room.roster.SeatHistory.Prediction;

/**
 * The class's predictions in one step.
 *
 * @param ask empty where the trainer does not have the lesson
 */
public record PredictionTally(String lesson, int step, String ask, List<Answer> answers) {
    /** One answer, and how many seats chose it. */
    public record Answer(String text, int seats, boolean right) {}

    /** The tallies of the lessons that seats are at, and then of earlier ones, the latest first. */
    static List<PredictionTally> of(List<RosterRow> rows, Map<String, LessonOutline> outlines) {
        var current = rows.stream().map(RosterRow::lesson).sorted();
        var earlier = rows.stream()
                .sorted(Comparator.comparingInt(RosterRow::seat))
                .flatMap(it -> it.history().predictions().reversed().stream())
                .map(Prediction::lesson);
        return Stream.concat(current, earlier)
                .distinct()
                .flatMap(it -> ofLesson(it, outlines.getOrDefault(it, LessonOutline.UNKNOWN), rows))
                .toList();
    }

    private static Stream<PredictionTally> ofLesson(String lesson, LessonOutline outline, List<RosterRow> rows) {
        var byStep = rows.stream()
                .flatMap(it -> it.history().predictions().stream())
                .filter(it -> it.lesson().equals(lesson))
                .collect(Collectors.groupingBy(Prediction::step, TreeMap::new, Collectors.toList()));
        return byStep.values().stream().map(it -> ofStep(it, outline));
    }

    private static PredictionTally ofStep(List<Prediction> predictions, LessonOutline outline) {
        var first = predictions.getFirst();
        var question = outline.questions().getOrDefault(first.step(), Question.UNKNOWN);
        var chosen = predictions.stream().map(Prediction::answer).toList();
        int count = Math.max(question.answers().size(), Collections.max(chosen));
        var answers = IntStream.rangeClosed(1, count).mapToObj(it -> answer(question, it, chosen));
        return new PredictionTally(first.lesson(), first.step(), question.ask(), answers.toList());
    }

    private static Answer answer(Question question, int number, List<Integer> chosen) {
        var texts = question.answers();
        return new Answer(
                number <= texts.size() ? texts.get(number - 1) : "answer " + number,
                Collections.frequency(chosen, number),
                number == question.right());
    }
}
