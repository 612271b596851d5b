package turtlelab.classroom.lesson.run;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.slowmotion.MessageSelector;
import turtlelab.classroom.slowmotion.Move;
import turtlelab.classroom.slowmotion.NodeSummary;
import turtlelab.classroom.slowmotion.NodeSummary.Change;
import turtlelab.classroom.slowmotion.TimeController;
import turtlelab.common.base.Deadline;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.lab.LiveLab;

/** A repeater of a challenge's moves on a lab with all rules, up to the first difference. */
record MoveRepeater(LiveLab lab, LessonLineRunner runner, LessonProgress progress) {
    /** The start of the result when the rule has made a difference. */
    static final String STOPPED = "The rule stops ";

    /** A client has to start, perhaps beside a whole class. */
    private static final Duration CLIENT_TIMEOUT = Duration.ofMinutes(1);

    /** A restarted node has to connect. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Makes the moves, and returns where the rule has stopped them, in sentences. */
    String repeat(List<Move> moves) throws InterruptedException {
        var time = new TimeController(lab, false);
        int count = moves.size() - 1; // the last one only carries the final state
        var before = time.summarize();
        for (int i = 0; i < count; i++) {
            var move = moves.get(i);
            var place = "move %d of %d, %s".formatted(i + 1, count, Printable.line(move.describe()));
            runner.host().showProgress("Repeating " + place);
            var problem = make(move, time);
            if (problem.isPresent()) {
                return "With the rule on, %s, is not possible: %s.".formatted(place, problem.get());
            }
            var after = time.summarize();
            var difference = compare(
                    listChanges(before, after),
                    listChanges(move.before(), moves.get(i + 1).before()));
            if (difference.isPresent()) {
                return STOPPED + "%s: %s.".formatted(place, difference.get());
            }
            before = after;
        }
        return "None of your %d moves depended on the rule.".formatted(Math.max(0, count));
    }

    private static Map<String, Change> listChanges(Map<String, NodeSummary> before, Map<String, NodeSummary> after) {
        var changes = new TreeMap<String, Change>();
        after.forEach((node, summary) -> changes.put(node, new Change(before.get(node), summary)));
        return changes;
    }

    private static Optional<String> compare(Map<String, Change> now, Map<String, Change> then) {
        for (var node : now.entrySet()) {
            var clauses = node.getValue().compareWith(then.getOrDefault(node.getKey(), node.getValue()));
            if (!clauses.isEmpty()) {
                return Optional.of(node.getKey() + " " + String.join(" and ", clauses));
            }
        }
        return Optional.empty();
    }

    /** Makes one move, and returns why it is not possible, if so. */
    Optional<String> make(Move move, TimeController time) throws InterruptedException {
        try {
            switch (move.kind()) {
                case DELIVER, DROP -> {
                    return moveMessage(move, time);
                }
                case TIMEOUT ->
                    time.expireTimers(List.of(lab.spec().node(move.words().getFirst())));
                case NEXT -> time.next();
                // It may have failed for the participant too; only the state tells.
                case COMMAND -> runner.execute(new LessonLine.Run(move.words(), false, ""), progress);
                case REQUEST -> {
                    return request(move, time);
                }
                case RESUME -> {
                    return Optional.of("running time cannot be repeated");
                }
                case STEP, END -> {}
            }
            return Optional.empty();
        } catch (LabException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> moveMessage(Move move, TimeController time) throws InterruptedException {
        var deadline = Deadline.in(TIMEOUT, lab.time());
        var message = move.find(time.held());
        while (message.isEmpty() && !deadline.isOver()) {
            lab.time().pause(POLL_INTERVAL);
            message = move.find(time.held());
        }
        if (message.isEmpty()) {
            return move.kind() == Move.Kind.DROP ? Optional.empty() : Optional.of("no such message was sent");
        }
        var selector = MessageSelector.of(message.map(MessageEvent::number));
        var _ = move.kind() == Move.Kind.DROP
                ? time.drop(selector, MessageSelector.Scope.OLDEST)
                : time.deliver(selector, MessageSelector.Scope.OLDEST);
        return Optional.empty();
    }

    /** Returns once the request has caused a message or an entry, or its client has exited. */
    private Optional<String> request(Move move, TimeController time) throws InterruptedException {
        var clients = new BackgroundClients(runner.checker().store());
        var earlier = clients.listPids(); // they may exit meanwhile
        var before = List.of(time.held(), time.summarize());
        var problem = runner.execute(
                new LessonLine.Background(new LessonLine.Run(move.words(), false, move.inputToRepeat())), progress);
        var deadline = Deadline.in(CLIENT_TIMEOUT, lab.time());
        while (problem.isEmpty()
                && !earlier.containsAll(clients.listPids())
                && before.equals(List.of(time.held(), time.summarize()))
                && !deadline.isOver()) {
            lab.time().pause(POLL_INTERVAL);
        }
        lab.time().pause(POLL_INTERVAL); // for the leader's second message
        return problem;
    }
}
