package turtlelab.labctl.incident.plot;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.labctl.client.NodeStatus;
import turtlelab.labctl.setting.Settings;

/**
 * The {@code no-space} scenario: old revisions of one key fill the quota.
 */
final class NoSpace implements Plot {
    private static final String QUOTA = "8M";
    private static final int REPORT_BYTES = 1_000_000;

    /**
 * The revision of the first report, which follows three orders.
 */
    private static final long EARLY_REVISION = 5;

    @Override
    public Scene stage(Stage stage) throws InterruptedException {
        var quota = Settings.NONE.with("quota-backend-bytes", QUOTA);
        var scene = stage.healthy(lab -> lab.withSettings(quota));
        var report = "sold out ".repeat(REPORT_BYTES / 9);
        stage.await(
                "a full database",
                () -> !scene.store(scene.other()).put("shop/report", report) && shows(scene));
        return scene;
    }

    @Override
    public boolean shows(Scene scene) {
        return scene.status(scene.other()).filter(NodeStatus::isFull).isPresent();
    }

    @Override
    public Optional<String> unrepaired(Scene scene) {
        return Scene.objection(
                scene.lab().lab().nodes().stream()
                        .noneMatch(it -> scene.store(it).hasCompacted(EARLY_REVISION)),
                "Writes are acknowledged, but what stopped them is still there.");
    }

    @Override
    public List<String> solution(Scene scene) {
        var compaction =
                scene.status(scene.other()).stream()
                        .map(NodeStatus::revision)
                        .filter(it -> !scene.store(scene.other()).hasCompacted(it - 1))
                        .map(it -> "ctl compaction " + it);
        return Stream.concat(compaction, Stream.of("ctl defrag", "ctl alarm disarm")).toList();
    }
}
