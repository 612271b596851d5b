package turtlelab.classroom.lesson.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A forecast of the page's actions that would violate a step's {@code never} condition. It changes
 * the latest observation as the action would at once; what Raft does next is not predicted.
 */
public record DeadEndForecast(StepHistory history, List<StepCondition> conditions) {
    /** The violated condition's message by action: a verb, with its node or key if that matters. */
    public Map<String, String> findAll() {
        var lab = history.observations().getLast().scene();
        var effects = new TreeMap<String, ObservedLab>();
        for (var verb : List.of("time_full", "time_tenth", "time_hundredth")) {
            effects.put(verb, lab.with(Map.of(LabFact.TIME.key(), "running")));
        }
        for (var verb : List.of("heal", "heal_all")) {
            effects.put(verb, healed(lab));
        }
        for (var node : lab.nodes()) {
            effects.put("kill " + node.name(), inState(lab, node, ObservedLab.State.STOPPED));
            effects.put("pause " + node.name(), inState(lab, node, ObservedLab.State.PAUSED));
            effects.put("remove " + node.name(), removed(lab, node));
        }
        lab.keys().keySet().forEach(key -> effects.put("delete " + key, deleted(lab, key)));
        var warnings = new TreeMap<String, String>();
        effects.forEach((action, after) -> findViolated(after).ifPresent(it -> warnings.put(action, it)));
        return warnings;
    }

    private Optional<String> findViolated(ObservedLab after) {
        var base = history.observations().getFirst().scene();
        return conditions.stream()
                .filter(it -> it.when() == StepCondition.When.NEVER && !history.isWaived(it))
                .filter(it -> it.clauses().hold(List.of(LessonObservation.of(0, after)), base, history.placeholders()))
                .map(it -> history.placeholders().expand(it.otherwise()))
                .findFirst();
    }

    private static ObservedLab healed(ObservedLab lab) {
        var facts = new TreeMap<>(lab.facts());
        for (var node : lab.nodes()) {
            facts.remove(LabFact.CUT.key(node.name()));
            facts.remove(LabFact.SLOW_DISK.key(node.name()));
        }
        return new ObservedLab(
                lab.nodes(),
                lab.leader(),
                lab.members(),
                lab.clusters(),
                List.of(),
                lab.keys(),
                lab.writeMillis(),
                facts);
    }

    private static ObservedLab inState(ObservedLab lab, ObservedLab.Node node, ObservedLab.State state) {
        var nodes = new ArrayList<>(lab.nodes());
        nodes.set(nodes.indexOf(node), new ObservedLab.Node(node.name(), node.client(), node.peer(), state, 0));
        return new ObservedLab(
                nodes,
                lab.leader(),
                lab.members(),
                lab.clusters(),
                lab.faults(),
                lab.keys(),
                lab.writeMillis(),
                lab.facts());
    }

    private static ObservedLab removed(ObservedLab lab, ObservedLab.Node node) {
        var members = lab.members().stream()
                .filter(it -> !it.name().equals(node.name()))
                .toList();
        return new ObservedLab(
                lab.nodes(),
                lab.leader(),
                members,
                lab.clusters(),
                lab.faults(),
                lab.keys(),
                lab.writeMillis(),
                lab.facts());
    }

    private static ObservedLab deleted(ObservedLab lab, String key) {
        var keys = new TreeMap<>(lab.keys());
        keys.remove(key);
        return new ObservedLab(
                lab.nodes(),
                lab.leader(),
                lab.members(),
                lab.clusters(),
                lab.faults(),
                keys,
                lab.writeMillis(),
                lab.facts());
    }
}
