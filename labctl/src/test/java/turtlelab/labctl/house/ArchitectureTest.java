package turtlelab.labctl.house;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.join.house.Layers;
import turtlelab.join.house.TopDown;

/**
 * Tests the allowed dependencies between labctl's packages.
 */
class ArchitectureTest implements TopDown {

    private static final Layers LAYERS =
            Layers.of(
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
    public Layers layers() {
        return LAYERS;
    }

    @Test
    void onlyBenchAndRehearsalSpeakGrpc() {
        LAYERS.only(List.of("bench", "rehearsal"), "io.etcd..", "io.grpc..")
                .check(LAYERS.classes());
    }
}
