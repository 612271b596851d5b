package turtlelab.classroom.slowmotion;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.control.RelayControlClient;
import turtlelab.labctl.fault.relay.MessageEvent;

/**
 * The steps that a user takes by hand: delivering and dropping messages, and expiring timers. Each
 * returns sentences about its effects once the nodes have reacted, so that a script of steps has
 * the same outcome every time.
 */
record ManualStepper(
        RelayControlClient control, ClusterInspector inspector, Clock time, MoveLog moves, boolean isVisible) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(10);

    /** A client that was just started needs a moment to cause the selected message. */
    private static final Duration MATCH_TIMEOUT = Duration.ofSeconds(5);

    /** A large message is still being read after it has left the relay; a fault may lose it. */
    private static final Duration ARRIVAL_TIMEOUT = Duration.ofSeconds(3);

    /** Time for a node's response to reach the relay. */
    private static final Duration SETTLE_TIME = Duration.ofMillis(100);

    /** A busy client can keep the nodes talking for ever. */
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(1);

    List<String> deliver(MessageSelector selector, MessageSelector.Scope scope)
            throws IOException, InterruptedException {
        var happened = new ArrayList<String>();
        var deadline = Deadline.in(STEP_TIMEOUT, time);
        var selected = select(selector, scope);
        var left = selected;
        while (!left.isEmpty() && !deadline.isOver()) {
            // Repeating the moves needs the effect of each single one.
            happened.addAll(deliverTogether(moves.isEnabled() ? left.subList(0, 1) : oldestPerReceiver(left)));
            left = matching(selector).stream()
                    .filter(it -> scope == MessageSelector.Scope.UNTIL_IDLE || selected.contains(it))
                    .toList();
        }
        if (!left.isEmpty()) {
            happened.add("Stopped after a minute: repeat the command for the other messages.");
        }
        return happened;
    }

    /** Two messages for one node would race on their separate connections. */
    private static List<MessageEvent> oldestPerReceiver(List<MessageEvent> messages) {
        var oldest = new LinkedHashMap<String, MessageEvent>();
        messages.forEach(it -> oldest.putIfAbsent(it.link().to(), it));
        return List.copyOf(oldest.values());
    }

    private List<String> deliverTogether(List<MessageEvent> messages) throws IOException, InterruptedException {
        var before = inspector.poll();
        var outcomes = new LinkedHashMap<String, String>();
        for (var message : messages) {
            record(Move.Kind.DELIVER, message);
            outcomes.put(
                    message.link().to(),
                    outcome(message, control.deliverHeld(message.number(), isVisible), "delivered"));
        }
        var numbers = messages.stream().map(MessageEvent::number).toList();
        var deadline = Deadline.in(DELIVERY_TIMEOUT, time);
        while (control.state().messages().stream().anyMatch(it -> numbers.contains(it.number()))
                && !deadline.isOver()) {
            time.pause(POLL_INTERVAL);
        }
        deadline = Deadline.in(ARRIVAL_TIMEOUT, time);
        var _ = deadline.await(POLL_INTERVAL, () -> haveArrived(messages, before));
        var changes = changesSince(before);
        var after = inspector.poll();
        var happened = new ArrayList<String>();
        outcomes.forEach((receiver, outcome) -> {
            happened.add(outcome);
            RaftStatusDiff.ofRejections(receiver, before, after).forEach(it -> happened.add(it + "."));
        });
        happened.addAll(changes);
        return happened;
    }

    private boolean haveArrived(List<MessageEvent> messages, Map<String, RaftStatusReport> before) {
        var now = inspector.poll();
        return messages.stream().map(it -> it.link().to()).allMatch(node -> {
            var then = before.get(node);
            var report = now.get(node);
            return then == null || report == null || report.arrivals() > then.arrivals();
        });
    }

    List<String> drop(MessageSelector selector, MessageSelector.Scope scope) throws IOException, InterruptedException {
        var happened = new ArrayList<String>();
        for (var message : select(selector, scope)) {
            record(Move.Kind.DROP, message);
            happened.add(outcome(message, control.dropHeld(message.number()), "dropped"));
        }
        return happened;
    }

    private void record(Move.Kind kind, MessageEvent message) throws IOException {
        if (moves.isEnabled()) {
            var held = control.state().held();
            moves.add(kind, Move.identify(message, held), "", summarize(), message.number(), held);
        }
    }

    /** Notes a move that is about to be made, if the lab logs its moves. */
    void record(Move.Kind kind, List<String> words, String input) throws IOException {
        if (moves.isEnabled()) {
            moves.add(kind, words, input, summarize(), 0, control.state().held());
        }
    }

    Map<String, NodeSummary> summarize() throws IOException {
        return NodeSummary.ofAll(inspector.pollWithEntries(), control.state().held());
    }

    private static String outcome(MessageEvent message, boolean done, String verb) {
        return "Message %s was %s.".formatted(SlowMotionMessages.describe(message), done ? verb : "no longer held");
    }

    /** Expires the election timers in this order, or none if one of the nodes has no timer. */
    List<String> expireTimers(List<String> nodes) throws IOException, InterruptedException {
        var reports = inspector.poll();
        for (var node : nodes) {
            var report = Optional.ofNullable(reports.get(node)).orElseThrow(() -> silent(node));
            if (!FastForward.hasElectionTimer(report)) {
                throw TimeController.refusal("%s is a %s, which starts no election: name a follower or a candidate"
                        .formatted(node, report.standing().office().label()));
            }
        }
        var happened = new ArrayList<String>();
        for (var node : nodes) {
            var before = inspector.poll();
            record(Move.Kind.TIMEOUT, List.of(node), "");
            inspector.advanceLeaderlessTimers();
            if (!inspector.expireTimer(node)) {
                throw silent(node);
            }
            happened.add("The election timer of %s expired.".formatted(node));
            happened.addAll(changesSince(before));
        }
        return happened;
    }

    private static LabException silent(String node) {
        return TimeController.refusal(node + " does not respond: see `labctl status`");
    }

    private List<MessageEvent> select(MessageSelector selector, MessageSelector.Scope scope)
            throws IOException, InterruptedException {
        var deadline = Deadline.in(selector.hasFilter() ? MATCH_TIMEOUT : Duration.ZERO, time);
        while (matching(selector).isEmpty() && !deadline.isOver()) {
            time.pause(POLL_INTERVAL);
        }
        boolean one = scope == MessageSelector.Scope.OLDEST;
        if (!one) {
            awaitIdle();
        }
        var found = matching(selector);
        if (found.isEmpty() && (one || selector.hasFilter())) {
            throw TimeController.refusal(noMatch(selector));
        }
        return one ? found.subList(0, 1) : found;
    }

    private static String noMatch(MessageSelector selector) {
        return selector.number()
                .map("no message %d is held: `labctl time` lists them"::formatted)
                .orElse(
                        selector.hasFilter()
                                ? "no such message is held: `labctl time` lists them"
                                : "no message is held: run `labctl time next`");
    }

    private List<MessageEvent> matching(MessageSelector selector) throws IOException {
        return control.state().held().stream().filter(selector::matches).toList();
    }

    private List<String> changesSince(Map<String, RaftStatusReport> before) throws IOException, InterruptedException {
        awaitIdle();
        var after = inspector.poll();
        return Stream.concat(
                        RaftStatusDiff.ofRoles(before, after).stream(), RaftStatusDiff.ofLogs(before, after).stream())
                .map(it -> it + ".")
                .toList();
    }

    /** Waits until no node syncs or sends any more, which only a paused lab ever reaches. */
    private void awaitIdle() throws IOException, InterruptedException {
        var deadline = Deadline.in(DELIVERY_TIMEOUT, time);
        boolean busy;
        do {
            boolean wasSyncing = isSyncing();
            var before = control.state();
            time.pause(SETTLE_TIME);
            busy = before.pace() == ClockSpeed.HAND
                    && (wasSyncing || isSyncing() || control.state().events() != before.events());
        } while (busy && !deadline.isOver());
    }

    private boolean isSyncing() {
        return inspector.poll().values().stream().anyMatch(RaftStatusReport::syncing);
    }
}
