package turtlelab.classroom.agenda;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonSetup;

/** The figures of a handout, as HTML that prints in black and white. They contain no text from a lesson's files. */
final class HandoutFigures {
    private static final int NODE_WIDTH = 110;
    private static final int LOG_CELLS = 6;
    private static final String LOG_TASK = "Note each entry with its term as you go, and underline what is committed.";

    private HandoutFigures() {}

    /** The state in which a lesson begins, as far as it is known without running its setup. */
    static String drawStart(Lesson lesson, boolean isOwn) {
        var setup = lesson.lessonSetup();
        if (!lesson.uses("time")) {
            return drawCluster(setup);
        }
        var nodes = isOwn ? List.<NodeStart>of() : describeStart(lesson.name());
        return nodes.isEmpty() ? drawEmptyLogs(setup.size()) : drawStartLogs(nodes);
    }

    /** A node's role, and the entries that follow those which all nodes share. */
    private record NodeStart(String role, List<String> entries) {}

    private static NodeStart node(String role, String... entries) {
        return new NodeStart(role, List.of(entries));
    }

    private static List<NodeStart> describeStart(String lesson) {
        var follower = node("follower");
        return switch (lesson) {
            case "election" -> List.of(node("crashed"), follower, follower);
            case "replication", "read-index", "stale-read" -> List.of(node("leader"), follower, follower);
            case "election-restriction" -> List.of(node("crashed", "2 order"), node("follower", "2 order"), follower);
            case "lost-write" -> List.of(node("leader", "2 order"), follower, follower);
            case "raft-final" -> List.of(node("leader", "2 first", "2 second"), follower, follower);
            case "earlier-term", "counted-commit" ->
                List.of(node("leader", "2 report", "4 no-op"), follower, node("follower", "3 no-op"));
            default -> List.of();
        };
    }

    private static String drawStartLogs(List<NodeStart> nodes) {
        var table = new StringBuilder("<table>");
        for (int i = 0; i < nodes.size(); i++) {
            var node = nodes.get(i);
            table.append("<tr><th>turtle%d (%s)".formatted(i + 1, node.role()));
            node.entries().forEach(it -> table.append("<td>").append(it));
            table.append("<td>".repeat(LOG_CELLS - node.entries().size()));
        }
        return wrap(table + "</table>", "The logs at the start, after the entries that all nodes share. " + LOG_TASK);
    }

    /** The lines under {@code then} may stop nodes or change the leader, so such a setup gets no figure. */
    private static String drawCluster(LessonSetup setup) {
        if (setup.size() == 0 || !setup.then().stream().allMatch(LessonLine.Until.class::isInstance)) {
            return "";
        }
        var nodes = new StringBuilder();
        for (int i = 0; i < setup.size(); i++) {
            var name = "turtle" + (i + 1);
            var state = i < setup.nodes() ? "running" : "stopped";
            nodes.append("""
                    <g transform="translate(%d 34)" class="%s"><circle r="31"/>
                    <text y="5">%s</text><text y="50">%2$s</text></g>
                    """.formatted(
                            i * NODE_WIDTH + NODE_WIDTH / 2,
                            setup.leader().equals(Optional.of(name)) ? "leader" : state,
                            name));
        }
        return wrap(
                "<svg width=\"%d\" height=\"92\">%s</svg>".formatted(setup.size() * NODE_WIDTH, nodes),
                "The nodes at the start.");
    }

    /** Empty logs, into which the participant copies the stage. */
    private static String drawEmptyLogs(int nodes) {
        var rows = Collections.nCopies(nodes, ",".repeat(LOG_CELLS - 1)).toArray(String[]::new);
        return wrap(drawLogs("", rows), LOG_TASK);
    }

    /** The figure of a built-in lesson's summary; empty if it has none. */
    static String drawSummary(String lesson) {
        return switch (lesson) {
            case "earlier-term" -> drawFigure8();
            case "lost-write" -> drawLostWrite();
            default -> "";
        };
    }

    private static String drawFigure8() {
        var leader = "2 report,4 no-op";
        var rival = "3 no-op,";
        var overwritten = "3 no-op,5 no-op";
        var logs = drawLogs("report is on a majority, but not committed", leader, "2 report,", rival)
                + drawLogs("If turtle1 crashes now, turtle3 can win and overwrite it", leader, overwritten, overwritten)
                + drawLogs("Once an entry of term 4 is on a majority, turtle3 cannot win", leader, leader, rival);
        return wrap(logs, "Figure 8 of the Raft paper, with three nodes. Each entry shows its term.");
    }

    private static String drawLostWrite() {
        var logs = drawLogs("turtle1 commits order, and acknowledges it", "2 order", "2 order", "")
                + drawLogs("Without the restriction, turtle3 wins and overwrites it", "2 order", "3 no-op", "3 no-op");
        return wrap(logs, "An acknowledged write is lost. Each entry shows its term.");
    }

    /** Each row has the entries of one node, separated by commas. */
    private static String drawLogs(String caption, String... rows) {
        var table = new StringBuilder("<table><caption>" + caption + "</caption>");
        for (int i = 0; i < rows.length; i++) {
            table.append("<tr><th>turtle%d<td>%s".formatted(i + 1, rows[i].replace(",", "<td>")));
        }
        return table + "</table>";
    }

    private static String wrap(String content, String caption) {
        return "<figure>%s<figcaption>%s</figcaption></figure>".formatted(content, caption);
    }
}
