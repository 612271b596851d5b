package turtlelab.classroom.lesson.format;

import java.util.Map;

/**
 * A small valid lesson, and variants with one text replaced.
 */
public final class Drafts {
    public static final String CONDITION = "{ now: { healthy: 2 }, else: All run. }";

    static final String RULES =
            """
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
            """
                    .formatted(CONDITION);
    static final String TEXT = "# kill\nKill {leader.name}.\n";

    private Drafts() {}

    public static Draft with(String old, String other) {
        return new Draft(
                "01-small",
                "small",
                Map.of(
                        Draft.RULES,
                        RULES.replace(old, other),
                        Draft.TEXT,
                        TEXT.replace(old, other)));
    }

    static Draft good() {
        return with("Small", "Small");
    }
}
