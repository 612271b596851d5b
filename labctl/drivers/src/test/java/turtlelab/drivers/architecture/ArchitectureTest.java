package turtlelab.drivers.architecture;

import java.util.List;
import turtlelab.common.architecture.LayeringRules;
import turtlelab.common.architecture.PackageLayers;

/** The allowed dependencies between the packages of the drivers module. */
class ArchitectureTest implements LayeringRules {
    private static final PackageLayers LAYERS = PackageLayers.of(
            "turtlelab.drivers.",
            List.of("netns", "docker", "vagrant", "cloud"),
            List.of("machine"),
            List.of("local"),
            List.of("api"),
            List.of("yaml"),
            List.of("exec"));

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }
}
