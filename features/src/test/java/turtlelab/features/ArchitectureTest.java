package turtlelab.features;

import java.util.List;
import turtlelab.common.architecture.LayeringRules;
import turtlelab.common.architecture.PackageLayers;

/** Tests the allowed dependencies between the packages of the step library. */
class ArchitectureTest implements LayeringRules {

    private static final PackageLayers LAYERS = PackageLayers.of(
            "turtlelab.features.",
            List.of("runner"),
            List.of("steps"),
            List.of("tasks"),
            List.of("questions"),
            List.of("abilities"),
            List.of("lab"),
            List.of("process", "review", "timeline"),
            List.of("base"));

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }
}
