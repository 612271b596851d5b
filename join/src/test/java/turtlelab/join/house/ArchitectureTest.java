package turtlelab.join.house;

import java.util.List;

/**
 * The allowed dependencies between the packages of this module.
 */
class ArchitectureTest implements LayeringRules {

    private static final PackageLayers LAYERS =
            PackageLayers.of(
                    "turtlelab.join.",
                    List.of("auto", "elastic", "keys"),
                    List.of("cluster", "registry", "srv"),
                    List.of("quorum", "hardship", "motion", "yaml"),
                    List.of("base"),
                    List.of("tls"),
                    List.of("text"));

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }
}
