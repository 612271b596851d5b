package turtlelab.judge.house;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.join.house.Layers;
import turtlelab.join.house.TopDown;

/**
 * The dependency rules of the checker's packages.
 */
class ArchitectureTest implements TopDown {
    private static final Layers LAYERS =
            Layers.of(
                    "turtlelab.judge.",
                    List.of("load", "rule", "report"),
                    List.of("member", "verdict"),
                    List.of("history"));

    @Override
    public Layers layers() {
        return LAYERS;
    }

    @Test
    void onlyMembersKnowTheNetwork() {
        LAYERS.only(List.of("member"), "io.etcd..", "io.grpc..", "java.net..")
                .check(LAYERS.classes());
    }
}
