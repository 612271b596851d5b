package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The client URL of the follower that was the first to have a key's entry, so that a text can name the node that the
 * participant chose. Until a follower has the entry, it is that of any follower.
 */
public record ReplicaCapture(String key) implements ValueCapture {
    @Override
    public Optional<String> from(List<LessonObservation> history) {
        Optional<String> anyFollower = Optional.empty();
        for (var observation : history) {
            var lab = observation.scene();
            for (var node : lab.nodes()) {
                if (lab.leader().isEmpty() || node.name().equals(lab.leader())) {
                    continue;
                }
                if (lab.fact(LabFact.ENTRY_INDEX, node.name(), key).isPresent()) {
                    return Optional.of(node.client());
                }
                anyFollower = anyFollower.or(() -> Optional.of(node.client()));
            }
        }
        return anyFollower;
    }

    @Override
    public Stream<Clauses> clauses() {
        return Stream.of(new Clauses(Map.of(CheckKeyword.ENTRY, key)));
    }
}
