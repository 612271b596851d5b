package turtlelab.node.mutation;

import java.util.List;
import java.util.stream.Stream;

/** The list of all mutations. */
final class Mutations {
    static final List<SourceMutation> ALL = Stream.of(ConsensusMutations.ALL, StateMutations.ALL, ServiceMutations.ALL)
            .flatMap(List::stream)
            .toList();

    private Mutations() {}
}
