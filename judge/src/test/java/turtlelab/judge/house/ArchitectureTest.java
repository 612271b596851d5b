package turtlelab.judge.house;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.join.house.PackageLayers;
import turtlelab.join.house.LayeringRules;

/**
 * The dependency rules of the checker's packages.
 */
class ArchitectureTest implements LayeringRules {
    private static final PackageLayers LAYERS =
            PackageLayers.of(
                    "turtlelab.judge.",
                    List.of("load", "rule", "report"),
                    List.of("member", "verdict"),
                    List.of("history"));

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }

    @Test
    void onlyMembersKnowTheNetwork() {
        LAYERS.only(List.of("member"), "io.etcd..", "io.grpc..", "java.net..")
                .check(LAYERS.classes());
    }
}
