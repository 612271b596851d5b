package turtlelab.labctl.teach.incident.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.teach.canary.ShopStore;

/**
 * The {@code time-travel} scenario: a follower's wall clock is ahead, and a session is written
 * through it.
 */
final class ClockSkewScenario implements IncidentScenario {
    private static final Duration TTL = Duration.ofSeconds(60);

    /** Far less than the injected offset, and more than a slow response takes. */
    private static final Duration TOLERANCE = Duration.ofSeconds(30);

    private static final List<String> CUSTOMERS = List.of("4f1c", "9b27", "e06a");

    @Override
    public Optional<String> obstacle(LiveLab lab) {
        return IncidentContext.problemIf(
                lab.lab().engine() != Engine.TURTLED,
                "needs a fault that only turtled can inject: leave --engine out");
    }

    @Override
    public IncidentContext setUp(ScenarioSetup scenarioSetup) throws InterruptedException {
        var context = scenarioSetup.healthy(lab -> lab);
        var lab = context.lab();
        new FaultInjector(lab, ProgressReporter.silent())
                .addHidden(
                        FaultSpec.parse("clock-offset %s +10m".formatted(context.node().name())));
        for (int i = 0; i < CUSTOMERS.size(); i++) {
            var url = lab.endpoint(lab.lab().nodes().get(i));
            scenarioSetup.run(
                    session(url, ShopStore.SESSIONS + "/" + CUSTOMERS.get(i)).split(" ", -1));
        }
        return context;
    }

    private static String session(String url, String key) {
        return "ctl --endpoints %s set %s left --ttl %s".formatted(url, key, TTL.toSeconds());
    }

    @Override
    public boolean hasSymptoms(IncidentContext context) {
        return overlong(context).size() == 1;
    }

    @Override
    public Optional<String> unrepaired(IncidentContext context) {
        return IncidentContext.problemIf(
                        context.lab().lab().nodes().stream().anyMatch(it -> isSkewed(context, it)),
                        "Writes are acknowledged, but new sessions can still go wrong.")
                .or(
                        () ->
                                IncidentContext.problemIf(
                                        !overlong(context).isEmpty(),
                                        "New sessions are right, but an old one lasts too long."));
    }

    @Override
    public List<String> solution(IncidentContext context) {
        var url = context.lab().endpoint(context.other());
        return Stream.concat(
                        Stream.of("fault heal clock-offset " + context.node().name()),
                        overlong(context).stream().map(it -> session(url, it)))
                .toList();
    }

    private static boolean isSkewed(IncidentContext context, NodeSpec node) {
        var faults =
                new FaultStore(context.lab().faultDaemon()).effective().nodeFaults(node.name());
        return Math.abs(faults.offsetMillis()) > TOLERANCE.toMillis();
    }

    private static List<String> overlong(IncidentContext context) {
        return context.lab().client(context.other()).v2(ShopStore.SESSIONS).toOptional().stream()
                .flatMap(it -> it.path("node").path("nodes").valueStream())
                .filter(
                        it ->
                                it.path("ttl").asLong(Long.MAX_VALUE)
                                        > TTL.plus(TOLERANCE).toSeconds())
                .map(it -> it.path("key").asText())
                .toList();
    }
}
