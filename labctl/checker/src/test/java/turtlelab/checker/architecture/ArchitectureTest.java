package turtlelab.checker.architecture;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.architecture.LayeringRules;
import turtlelab.common.architecture.PackageLayers;

/** The dependency rules of the checker's packages. */
class ArchitectureTest implements LayeringRules {
    private static final PackageLayers LAYERS = PackageLayers.of(
            "turtlelab.checker.",
            List.of("workload", "check", "report"),
            List.of("client", "result"),
            List.of("history"));

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }

    @Test
    void onlyMembersKnowTheNetwork() {
        LAYERS.only(List.of("client"), "turtlelab.api..", "io.grpc..", "java.net..")
                .check(LAYERS.classes());
    }
}
