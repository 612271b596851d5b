package turtlelab.drivers.house;

import java.util.List;
import turtlelab.join.house.Layers;
import turtlelab.join.house.TopDown;

/**
 * The allowed dependencies between the packages of the drivers module.
 */
class ArchitectureTest implements TopDown {
    private static final Layers LAYERS =
            Layers.of(
                    "turtlelab.drivers.",
                    List.of("netns", "docker", "vagrant", "cloud"),
                    List.of("machine"),
                    List.of("local"),
                    List.of("api"),
                    List.of("yaml"),
                    List.of("exec"));

    @Override
    public Layers layers() {
        return LAYERS;
    }
}
