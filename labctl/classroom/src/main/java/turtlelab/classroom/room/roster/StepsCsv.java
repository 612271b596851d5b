package turtlelab.classroom.room.roster;

import java.util.List;
import java.util.Map;
import turtlelab.classroom.lesson.StepResult;
import turtlelab.classroom.room.message.RoomText;

/** An RFC 4180 export of what each participant has done in each step. */
final class StepsCsv {
    private static final String HEADER =
            "seat,name,lesson,step,done,prediction,predicted,prediction_result,question,first_answer,hints,solve\r\n";

    private StepsCsv() {}

    static String of(List<SeatRecord> seats, Map<String, LessonOutline> outlines) {
        var csv = new StringBuilder(HEADER);
        for (var seat : seats) {
            for (var result : seat.steps()) {
                csv.append(line(seat, result, outlines.getOrDefault(result.lesson(), LessonOutline.UNKNOWN)));
            }
        }
        return csv.toString();
    }

    private static String line(SeatRecord seat, StepResult result, LessonOutline outline) {
        var prediction = outline.questions().getOrDefault(result.step(), LessonOutline.Question.UNKNOWN);
        var firstAnswer = switch (result.firstAnswer()) {
            case NONE -> "";
            case RIGHT -> "right";
            case WRONG -> "wrong";
        };
        var cells = List.of(
                String.valueOf(seat.seat()),
                RoomText.escape(seat.name()),
                result.lesson(),
                String.valueOf(result.step()),
                result.done() ? "yes" : "no",
                prediction.ask(),
                describe(result.prediction(), prediction),
                judge(result.prediction(), prediction),
                outline.gradedQuestions().getOrDefault(result.step(), ""),
                firstAnswer,
                String.valueOf(result.hints()),
                result.solved() ? "yes" : "no");
        return String.join(",", cells.stream().map(RosterCsv::cell).toList()) + "\r\n";
    }

    private static String describe(int chosen, LessonOutline.Question question) {
        if (chosen < 1) {
            return "";
        }
        return chosen <= question.answers().size() ? question.answers().get(chosen - 1) : "answer " + chosen;
    }

    /** The right answer is unknown if the trainer does not have the lesson. */
    private static String judge(int chosen, LessonOutline.Question question) {
        if (chosen < 1) {
            return "";
        }
        if (question.right() == 0) {
            return "unknown";
        }
        return chosen == question.right() ? "right" : "wrong";
    }
}
