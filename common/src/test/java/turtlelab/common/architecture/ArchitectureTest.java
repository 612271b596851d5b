package turtlelab.common.architecture;

import java.util.List;

/** The allowed dependencies between the packages of this module. */
class ArchitectureTest implements LayeringRules {

    private static final PackageLayers LAYERS = PackageLayers.of(
            "turtlelab.common.",
            List.of("membership"),
            List.of("discovery"),
            List.of("client"),
            List.of("http", "flags", "quorum", "labcontrol", "labclock", "yaml"),
            List.of("base"),
            List.of("tls"),
            List.of("text"),
            List.of("host"));

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }
}
