package turtlelab.node.planted;

import java.util.List;
import java.util.stream.Stream;

/**
 * The list of all mutations.
 */
final class PlantedBugs {
    static final List<PlantedBug> ALL =
            Stream.of(AgreementBugs.ALL, StateBugs.ALL, ServiceBugs.ALL)
                    .flatMap(List::stream)
                    .toList();

    private PlantedBugs() {}
}
