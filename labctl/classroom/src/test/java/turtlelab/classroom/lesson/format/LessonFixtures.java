package turtlelab.classroom.lesson.format;

import java.util.Map;

/** A small valid lesson, and variants with one text replaced. */
public final class LessonFixtures {
    public static final String CONDITION = "{ now: { healthy: 2 }, else: All run. }";

    static final String RULES = """
            title: Small
            goal: You can.
            minutes: 5
            start: { nodes: 3, leader: turtle1 }
            steps:
              - name: kill
                predict: { ask: Well, answers: [never, soon], right: soon, because: So. }
                check: [%s]
                solve:
                  - labctl kill leader
            why: Because.
            """.formatted(CONDITION);
    static final String TEXT = "# kill\nKill {leader.name}.\n";

    private LessonFixtures() {}

    public static RawLesson with(String old, String other) {
        return new RawLesson(
                "01-small",
                "small",
                Map.of(RawLesson.RULES, RULES.replace(old, other), RawLesson.TEXT, TEXT.replace(old, other)));
    }

    static RawLesson good() {
        return with("Small", "Small");
    }
}
