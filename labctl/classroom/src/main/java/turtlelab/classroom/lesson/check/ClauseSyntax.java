package turtlelab.classroom.lesson.check;

import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import turtlelab.classroom.command.RequestType;
import turtlelab.common.labclock.MessageKinds;

/** The syntax of a check keyword's value. */
enum ClauseSyntax {
    AMOUNT("none|(at least |at most |not )?[0-9]{1,18}", "a number, `at least N`, `at most N`, `not N` or `none`"),
    TERM(
            "same|higher( by [0-9]{1,9})?|(at least |at most |not )?[0-9]{1,9}",
            "a number, `at least N`, `same`, `higher` or `higher by N`"),
    LEADER("(not )?turtle[0-9]+|none|any|same|other", "a node, `not NODE`, `any`, `none`, `same` or `other`"),
    ENDPOINT("(not )?(turtle[0-9]+|leader|writer)", "a node, `leader` or `writer`, or `not` and one of these"),
    NODE("turtle[0-9]+", "a node, such as turtle1"),
    OTHER_NODE("(not )?turtle[0-9]+", "a node, or `not` and a node"),
    NODE_STATE(
            "(not )?(running|stopped|paused|healthy|member|voter|learner|new|isolated|cut-in|slow)",
            "running, stopped, paused, healthy, member, voter, learner, new, isolated, cut-in or slow,"
                    + " or `not` and one"),
    METRIC("[a-z_]\\w*(\\{\\w+=\"[^\"]*\"})?", "a metric's name, with at most one {label=\"value\"}"),
    ALARM("none|NOSPACE|CORRUPT", "`none`, `NOSPACE` or `CORRUPT`"),
    ACCESS(
            "(anonymous|[^: ]+:\\S+) (read|write) \\S+",
            "USER:PASSWORD or `anonymous`, then `read` or `write`, then a key"),
    INCIDENT("none|open|repaired", "`none`, `open` or `repaired`"),
    PRICE("stale|current", "`stale` or `current`"),
    REVISION("[1-9][0-9]{0,17}", "a revision, such as 5"),
    REQUEST(
            "write|" + String.join("|", RequestType.listVerbs()),
            "one of write, " + String.join(", ", new TreeSet<>(RequestType.listVerbs()))),
    TIME("paused|running", "`paused` or `running`"),
    ROLE(
            "(not )?(follower|pre-candidate|candidate|leader|learner)",
            "follower, pre-candidate, candidate, leader or learner, or `not` and one"),
    MESSAGE_KIND(
            "(not )?(" + String.join("|", MessageKinds.ALL) + ")",
            "a kind of message, such as vote or append, or `not` and one"),
    PROPERTY(
            "election-safety|leader-completeness|state-machine-safety|linearizability",
            "`election-safety`, `leader-completeness`, `state-machine-safety` or `linearizability`"),
    OUTCOME("ok|not ok", "`ok` or `not ok`"),
    BOOLEAN("true|false", "`true` or `false`"),
    USED("used", "`used`"),
    EQUAL("equal", "`equal`"),
    TEXT("(?s).+", "a text");

    private static final String NOT = "not ";

    private final String pattern;
    private final String description;

    ClauseSyntax(String pattern, String description) {
        this.pattern = pattern;
        this.description = description;
    }

    /** Returns the expected syntax if the value is invalid. */
    Optional<String> validate(String value) {
        return value.matches(pattern) ? Optional.empty() : Optional.of(description);
    }

    /** Tests the value, negating the result if it begins with {@code not}. */
    static boolean orNot(String value, Predicate<String> test) {
        return value.startsWith(NOT) ? !test.test(value.substring(NOT.length())) : test.test(value);
    }
}
