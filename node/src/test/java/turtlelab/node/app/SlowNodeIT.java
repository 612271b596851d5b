package turtlelab.node.app;

import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.base.CapturedLog;

/** Tests that a node logs etcd's warnings about slow work. */
@StartsCluster
final class SlowNodeIT {
    @Test
    void theFlagSetsFromWhenReadsAndWritesAreLogged(@TempDir Path directory) throws Exception {
        try (var log = new CapturedLog();
                var node = new TestNode(directory, TestNetwork.allocate(), 1)) {
            node.start(node.entry(), "--experimental-warning-apply-duration=1ns")
                    .awaitHealth();

            for (var call : Map.of("put", "put key:\"k\"", "range", "read-only range key:\"k\"")
                    .entrySet()) {
                eventually(
                        "the rate limit lets a " + call.getKey() + " through",
                        () -> {
                            node.v3("/kv/" + call.getKey(), "{\"key\":\"aw==\"}");
                            return log.linesWith("apply request took too long");
                        },
                        lines -> lines.stream().anyMatch(it -> it.contains(call.getValue())));
            }
        }
    }
}
