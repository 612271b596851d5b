package turtlelab.labctl.house;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.join.house.PackageLayers;
import turtlelab.join.house.LayeringRules;

/**
 * Tests the allowed dependencies between labctl's packages.
 */
class ArchitectureTest implements LayeringRules {

    private static final PackageLayers LAYERS =
            PackageLayers.of(
                    "turtlelab.labctl.",
                    List.of("rehearsal"),
                    List.of("cli"),
                    List.of("lesson", "incident", "view"),
                    List.of("motion"),
                    List.of("bench", "check", "compare", "doctor", "install", "quorum"),
                    List.of("dns", "discovery", "join", "auto"),
                    List.of("script", "warden"),
                    List.of("fault"),
                    List.of("lab", "relay"),
                    List.of("client", "cert"),
                    List.of("setting"),
                    List.of("render"));

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }

    @Test
    void onlyBenchAndAotTrainingUseGrpc() {
        LAYERS.only(List.of("bench", "rehearsal"), "io.etcd..", "io.grpc..")
                .check(LAYERS.classes());
    }
}
