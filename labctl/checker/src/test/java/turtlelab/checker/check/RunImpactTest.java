package turtlelab.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.checker.fixture.HistoryBuilder;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.ObservedChange;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.history.UniqueKeys;
import turtlelab.checker.report.TextReport;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.checker.result.RunImpact;
import turtlelab.checker.result.Validity;

/** Tests the figures of a procedure on histories of a simulated cluster of three members, whose truth is known. */
class RunImpactTest {
    private static final long TICK = 50 * HistoryBuilder.MILLI;
    private static final List<String> MEMBERS = List.of("a", "b", "c");

    private final List<HistoryLine> lines = new ArrayList<>();
    private final Set<String> stopped = new HashSet<>();
    private final Set<String> isolated = new HashSet<>();
    private final List<OpReply.Pair> store = new ArrayList<>();
    private long now;
    private long revision = 1;
    private int number;

    RunImpactTest() {
        lines.add(HistoryBuilder.begin(2, "A lab", MEMBERS, 40 * TICK));
        lines.add(new HistoryLine.Membership(0, MEMBERS, List.of()));
        run(20);
        lines.add(new HistoryLine.CommandBegun(now, "./runbook.sh"));
    }

    /** In each tick, a client of each member puts a unique key. */
    private void run(int ticks) {
        for (int i = 0; i < ticks; i++, now += TICK) {
            for (var member : MEMBERS) {
                put(member, now + MEMBERS.indexOf(member) * 10L);
            }
        }
    }

    private void put(String member, long at) {
        var key = UniqueKeys.keyOf(number++);
        var reply = OpReply.error(OpReply.Outcome.FAILED, "no connection");
        if (stopped.size() + isolated.size() < 2 && !stopped.contains(member) && !isolated.contains(member)) {
            reply = OpReply.at(++revision, true, List.of());
            store.add(new OpReply.Pair(key, key, revision));
            var change = List.of(new ObservedChange(revision, key, key, 1, 0));
            MEMBERS.forEach(it -> lines.add(new HistoryLine.Events(it, at + 5, change)));
        }
        lines.add(new HistoryLine.Operation(number, member, at, at + 5, OpRequest.put(key, key, 0), reply));
    }

    private void step(String verb, String member) {
        lines.add(new HistoryLine.StepBegun(++number, now, verb + " " + member));
        lines.add(new HistoryLine.ProcessState(member, now, verb.equals("start")));
        lines.add(new HistoryLine.StepEnded(number, now));
        var _ = verb.equals("start") ? stopped.remove(member) : stopped.add(member);
    }

    private CheckVerdict finish(String failure, boolean readsBack) {
        lines.add(new HistoryLine.CommandEnded(now, failure));
        run(20);
        lines.add(new HistoryLine.LoadEnded(now));
        for (var group : UniqueKeys.listGroups(readsBack ? number : 0)) {
            var seen = store.stream()
                    .filter(it -> it.key().startsWith(group))
                    .sorted(Comparator.comparing(OpReply.Pair::key))
                    .toList();
            lines.add(new HistoryLine.Operation(
                    0, "a", now, now + 5, OpRequest.get(group), OpReply.at(revision, false, seen)));
        }
        MEMBERS.stream()
                .filter(it -> !stopped.contains(it))
                .forEach(it -> lines.add(new HistoryLine.Hash(it, now, 0, revision, 7)));
        lines.add(new HistoryLine.End(now, ""));
        return check();
    }

    private CheckVerdict check() {
        var history = new HistoryBuilder();
        history.lines.clear();
        history.lines.addAll(lines);
        return history.verdict();
    }

    private static String report(CheckVerdict verdict) {
        return String.join(" ", TextReport.of(verdict, 120));
    }

    @Test
    void aRollingRestartIsKeptAndLeavesNoFailureToSpare() {
        for (var member : MEMBERS) {
            step("stop", member);
            run(20);
            step("start", member);
            run(20);
        }
        assertThat(report(finish("", true)))
                .contains("Lost writes: none of", "Longest outage: none.", "Verdict: kept. The command succeeded")
                .contains("tolerance: 0, with 2 of 3 voters working, from 1.0 s to 2.0 s, at `stop a`.");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void theOutageIsMeasuredNamedAndLimited(long seed) {
        var random = new SplittableRandom(seed);
        int ticks = 2 * random.nextInt(5, 200);
        boolean isAccepted = random.nextBoolean();
        lines.add(new HistoryLine.OutageLimit(now, (isAccepted ? ticks : ticks - 1) * TICK));
        step("stop", "c");
        run(2 * random.nextInt(5, 50));
        step("stop", "a");
        long from = now;
        run(ticks);
        step("start", "a");
        step("start", "c");
        var verdict = finish("", true);
        assertThat(verdict.impact().outage()).contains(new RunImpact.Outage(from, ticks * TICK, List.of("stop a")));
        assertThat(verdict.impact().tolerance())
                .contains(new RunImpact.Tolerance(1, 3, from, from + ticks * TICK, List.of("stop a")));
        assertThat(verdict.validity()).isEqualTo(isAccepted ? Validity.KEPT : Validity.BROKEN);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 17, 400})
    void theWritesAfterABackupAreCounted(int ticks) {
        step("stop", "c");
        step("start", "c");
        run(100);
        int backup = store.size();
        run(ticks);
        step("restore", "a");
        store.subList(backup, store.size()).clear();
        stopped.clear();
        var verdict = finish("", true);
        var loss = verdict.impact().loss().orElseThrow();
        assertThat(loss.lost()).isEqualTo(3L * ticks);
        assertThat(loss.causes()).containsExactly("restore a");
        assertThat(verdict.validity()).isEqualTo(Validity.BROKEN);
    }

    @Test
    void aMemberThatFailsWhileOthersServeIsNotWorking() {
        isolated.add("b");
        run(300);
        isolated.clear();
        assertThat(report(finish("", true))).contains("tolerance: 0, with 2 of 3", "observed no step", "Verdict: kept");
    }

    @Test
    void aMemberThatWasRemovedOwesNoHash() {
        step("stop", "c");
        lines.add(new HistoryLine.Membership(now, List.of("a", "b"), List.of()));
        assertThat(finish("", true).validity()).isEqualTo(Validity.KEPT);
    }

    @Test
    void aCommandThatFailsProvesNothing() {
        assertThat(report(finish("exited with 3", true)))
                .contains("Verdict: nothing proved", "the command exited with 3");
    }

    @Test
    void keysThatWereNotReadBackAreNotCalledKept() {
        assertThat(report(finish("", false))).contains("Lost writes: unknown", "Verdict: nothing proved");
    }

    @Test
    void aFailureAfterTheLoadIsNoOutage() {
        finish("", true);
        var failure = OpReply.error(OpReply.Outcome.FAILED, "no connection");
        lines.add(
                lines.size() - 1,
                new HistoryLine.Operation(
                        0, "c", now + 20 * TICK, now + 21 * TICK, OpRequest.put("end", "1", 0), failure));
        assertThat(report(check())).contains("Longest unavailability: none.", "Longest outage: none.");
    }
}
