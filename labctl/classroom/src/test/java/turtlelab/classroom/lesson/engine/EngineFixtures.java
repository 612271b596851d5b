package turtlelab.classroom.lesson.engine;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.slowmotion.Move;
import turtlelab.classroom.slowmotion.NodeSummary;

/** A lesson with every kind of step, and moves that are written in a few words. */
final class EngineFixtures {
    /** Steps 1 and 2 share a lab, step 3 has the lab of a challenge, and step 4 repeats its moves. */
    static final Lesson LESSON = new RawLesson(
                    "small",
                    "small",
                    Map.of(RawLesson.RULES, """
                    title: Small
                    goal: You can.
                    minutes: 5
                    start: { nodes: 3 }
                    steps:
                      - name: one
                        predict: { ask: Well, answers: [never, soon], right: soon, because: So. }
                        check:
                          - { now: { running: 2 }, else: Kill one. }
                          - { now: { node: turtle3, is: stopped }, else: Kill turtle3. }
                          - { never: { running: 1 }, else: Too many. }
                        hints: [First., Second.]
                        solve: [labctl kill turtle3]
                      - { name: two, check: [{ now: { running: 3 }, else: No. }], solve: [labctl start turtle3] }
                      - name: three
                        start: { nodes: 3, rule-off: read-index }
                        check: [{ now: { running: 2 }, else: No. }]
                        solve: [labctl kill turtle1]
                      - name: four
                        repeat-moves: true
                        check: [{ now: { running: 3 }, else: No. }]
                        solve: [labctl start turtle1]
                    why: Because.
                    """, RawLesson.TEXT, "# one\n1\n# two\n2\n# three\n3\n# four\n4\n"))
            .parse();

    private EngineFixtures() {}

    /** The state at this step, which has begun, after these commands. STEP marks a new step, and + a continued move. */
    static LessonState at(int step, String... commands) {
        var moves = Stream.of(commands).map(EngineFixtures::move).toList();
        return new LessonState(
                LESSON, LessonState.initial(LESSON, 10).progress().before(step).begunAt(20), new MoveHistory(moves));
    }

    static Move move(String command) {
        if (command.equals("STEP")) {
            return new Move(Move.Kind.STEP, List.of(), Map.of(), false);
        }
        var words = List.of(command.replace("+", "").split(" ", -1));
        var before = Map.of("turtle1", new NodeSummary("leader", "", "", "before " + command, "", ""));
        return new Move(
                Move.kindOf(ParsedCommand.ofRecorded(words)).orElseThrow(), words, before, command.startsWith("+"));
    }
}
