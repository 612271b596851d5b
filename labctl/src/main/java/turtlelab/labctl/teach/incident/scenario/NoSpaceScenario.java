package turtlelab.labctl.teach.incident.scenario;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.client.NodeStatus;

/** The {@code no-space} scenario: old revisions of one key fill the quota. */
final class NoSpaceScenario implements IncidentScenario {
    private static final String QUOTA = "8M";
    private static final int REPORT_BYTES = 1_000_000;

    /** The revision of the first report, which follows three orders. */
    private static final long EARLY_REVISION = 5;

    @Override
    public IncidentContext setUp(ScenarioSetup scenarioSetup) throws InterruptedException {
        var context =
                scenarioSetup.healthy(
                        lab -> lab.withSettings(lab.settings().with("quota-backend-bytes", QUOTA)));
        var report = "sold out ".repeat(REPORT_BYTES / 9);
        scenarioSetup.await(
                "a full database",
                () ->
                        !context.store(context.other()).put("shop/report", report)
                                && hasSymptoms(context));
        return context;
    }

    @Override
    public boolean hasSymptoms(IncidentContext context) {
        return context.status(context.other()).filter(NodeStatus::isFull).isPresent();
    }

    @Override
    public Optional<String> unrepaired(IncidentContext context) {
        return IncidentContext.problemIf(
                context.lab().lab().nodes().stream()
                        .noneMatch(it -> context.store(it).hasCompacted(EARLY_REVISION)),
                "Writes are acknowledged, but what stopped them is still there.");
    }

    @Override
    public List<String> solution(IncidentContext context) {
        var compaction =
                context.status(context.other()).stream()
                        .map(NodeStatus::revision)
                        .filter(it -> !context.store(context.other()).hasCompacted(it - 1))
                        .map(it -> "ctl compaction " + it);
        return Stream.concat(compaction, Stream.of("ctl defrag", "ctl alarm disarm")).toList();
    }
}
