package turtlelab.classroom.lesson.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import turtlelab.common.labclock.RaftStatusReport;

/** A checker of Raft's safety properties on the observations of one step. */
public record SafetyChecker(List<LessonObservation> history) {
    /** An entry that a node knew to be committed when it was in {@code nodeTerm}. */
    private record Committed(String node, long index, String term, String key, long nodeTerm) {
        String describe() {
            return "%s (term %s)".formatted(key.isEmpty() ? "a no-op" : CheckResult.quote(key), term);
        }
    }

    /** A sentence about the first violation of this property. */
    public Optional<String> findViolation(String property) {
        return switch (property) {
            case "election-safety" -> findTwoLeaders();
            // Entries diverge only after such a leader, who may have come and gone between two observations.
            case "leader-completeness" -> findIncompleteLeader().or(this::findDivergence);
            case "state-machine-safety" -> findDivergence();
            default -> findStaleRead();
        };
    }

    private Optional<String> findTwoLeaders() {
        var leaders = new HashMap<Long, String>();
        for (var observation : history) {
            var lab = observation.scene();
            for (var node : lab.nodes()) {
                long term = lab.termOf(node);
                if (term > 0 && leads(lab, node)) {
                    var first = leaders.computeIfAbsent(term, _ -> node.name());
                    if (!first.equals(node.name())) {
                        return Optional.of(
                                "%s and %s were both elected in term %d.".formatted(first, node.name(), term));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static boolean leads(ObservedLab lab, ObservedLab.Node node) {
        return lab.fact(LabFact.ROLE, node.name()).equals(Optional.of("leader"));
    }

    /** A leader must have what was committed in earlier terms. One that has been replaced may lack later entries. */
    private Optional<String> findIncompleteLeader() {
        var byIndex = new TreeMap<Long, Committed>();
        for (var observation : history) {
            var lab = observation.scene();
            committedIn(lab).forEach(it -> byIndex.putIfAbsent(it.index(), it));
            for (var node : lab.nodes()) {
                long term = lab.termOf(node);
                var missing = byIndex.values().stream()
                        .filter(it -> leads(lab, node) && it.nodeTerm() < term && lacks(lab, node.name(), it))
                        .findFirst();
                if (missing.isPresent()) {
                    return missing.map(it -> "At index %d, %s committed %s, but %s leads term %d without it."
                            .formatted(it.index(), it.node(), it.describe(), node.name(), term));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean lacks(ObservedLab lab, String node, Committed entry) {
        var own = lab.fact(LabFact.ENTRY, node, String.valueOf(entry.index()));
        return own.isPresent()
                ? !own.get().startsWith(entry.term() + " ")
                : lab.number(LabFact.LAST_INDEX, node) < entry.index();
    }

    private Optional<String> findDivergence() {
        var byIndex = new HashMap<Long, Committed>();
        for (var observation : history) {
            for (var entry : committedIn(observation.scene())) {
                var first = byIndex.computeIfAbsent(entry.index(), _ -> entry);
                if (!first.term().equals(entry.term())) {
                    return Optional.of("At index %d, %s committed %s, but %s committed %s."
                            .formatted(entry.index(), first.node(), first.describe(), entry.node(), entry.describe()));
                }
            }
        }
        return Optional.empty();
    }

    /** The write must have been seen committed before the read was seen at all. */
    private Optional<String> findStaleRead() {
        for (int i = 1; i < history.size(); i++) {
            var request = history.get(i).request();
            if (!request.is("get") || !request.ok() || request.isSerializable()) {
                continue;
            }
            var reader = history.get(i)
                    .scene()
                    .fact(LabFact.COMMIT_INDEX, request.node())
                    .map(Long::parseLong);
            for (var entry : committedIn(history.get(i - 1).scene())) {
                if (entry.index() > reader.orElse(Long.MAX_VALUE)
                        && !entry.key().isEmpty()
                        && request.covers(entry.key())) {
                    return Optional.of("%s served a stale linearizable read: %s had committed a newer %s."
                            .formatted(request.node(), entry.node(), CheckResult.quote(entry.key())));
                }
            }
        }
        return Optional.empty();
    }

    private static List<Committed> committedIn(ObservedLab lab) {
        var entries = new ArrayList<Committed>();
        for (var node : lab.nodes()) {
            long commit = lab.fact(LabFact.COMMIT_INDEX, node.name())
                    .map(Long::parseLong)
                    .orElse(0L);
            for (long index = Math.max(1, commit - RaftStatusReport.MAX_ENTRIES); index <= commit; index++) {
                var parts = lab.fact(LabFact.ENTRY, node.name(), String.valueOf(index))
                        .orElse("")
                        .split(" ", 2);
                if (parts.length == 2) {
                    entries.add(new Committed(node.name(), index, parts[0], parts[1], lab.termOf(node)));
                }
            }
        }
        return entries;
    }
}
