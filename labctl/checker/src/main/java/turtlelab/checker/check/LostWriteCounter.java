package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.history.UniqueKeys;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.RunImpact;

/**
 * A counter of the acknowledged puts of {@link UniqueKeys} that a later read lacks. It needs neither revisions nor
 * watches, which a restore makes meaningless.
 */
final class LostWriteCounter {
    private final Map<String, List<Put>> groups = new HashMap<>();

    private static final class Put {
        final OpRequest.Write write;
        final long at;
        final long until;
        final int line;
        boolean isRead;
        boolean isLost;

        Put(HistoryLine.Operation operation, int line) {
            write = operation.request().writes().getFirst();
            at = operation.at();
            until = operation.until();
            this.line = line;
        }
    }

    /** Operations must be passed in the order of their completion. Each lost write is reported once. */
    void accept(HistoryLine.Operation operation, int line, ViolationCollector collector) {
        var request = operation.request();
        if (request.verb() == OpRequest.Type.PUT
                && UniqueKeys.includes(request.writes().getFirst().key())) {
            var group = groups.computeIfAbsent(
                    UniqueKeys.groupOf(request.writes().getFirst().key()), _ -> new ArrayList<>());
            if (operation.reply().wrote()) {
                group.add(new Put(operation, line));
            }
        } else if (request.verb() == OpRequest.Type.GET && operation.reply().succeeded()) {
            compare(groups.getOrDefault(request.reads().getFirst(), List.of()), operation, line, collector);
        }
    }

    private static void compare(List<Put> puts, HistoryLine.Operation read, int line, ViolationCollector collector) {
        if (puts.isEmpty()) {
            return;
        }
        var found = read.reply().seen().stream()
                .map(it -> new OpRequest.Write(it.key(), it.value()))
                .collect(Collectors.toSet());
        for (var put : puts) {
            put.isRead |= put.until < read.at();
            if (put.until < read.at() && !put.isLost && !found.contains(put.write)) {
                put.isLost = true;
                var text = "A write is lost: %s was acknowledged, but %s lacks it at the end.";
                collector.violation(AnomalyKind.LOST_WRITE, text.formatted(put.write, read.member()), put.line, line);
            }
        }
    }

    /** Empty if the run had no unique keys. */
    Optional<RunImpact.Loss> count(StepIndex steps) {
        if (groups.isEmpty()) {
            return Optional.empty();
        }
        var puts = groups.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(it -> it.until))
                .toList();
        return Optional.of(new RunImpact.Loss(
                puts.size(),
                puts.stream().filter(it -> it.isLost).count(),
                puts.stream().filter(it -> !it.isRead).count(),
                findCauses(puts, steps)));
    }

    /**
     * Writes were lost between the last of a series and the first later write that is still there. Of two concurrent
     * writes either may be the later one, so only one that was sent after the acknowledgement ends a series.
     */
    private static List<String> findCauses(List<Put> puts, StepIndex steps) {
        var causes = new LinkedHashSet<String>();
        var lastLost = OptionalLong.empty();
        for (var put : puts) {
            if (put.isLost) {
                lastLost = OptionalLong.of(put.until);
            } else if (lastLost.isPresent() && put.at > lastLost.getAsLong()) {
                causes.addAll(steps.findCauses(lastLost.getAsLong(), put.until));
                lastLost = OptionalLong.empty();
            }
        }
        lastLost.ifPresent(it -> causes.addAll(steps.findCauses(it, Long.MAX_VALUE)));
        return List.copyOf(causes);
    }
}
