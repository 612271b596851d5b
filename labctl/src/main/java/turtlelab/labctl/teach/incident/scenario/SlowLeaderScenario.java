package turtlelab.labctl.teach.incident.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.client.NodeStatus;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.teach.canary.OrderLog;

/** The {@code molasses} scenario: the leader's links have high latency. */
final class SlowLeaderScenario implements IncidentScenario {
    private static final Duration DELAY = Duration.ofMillis(75);

    @Override
    public IncidentContext setUp(ScenarioSetup scenarioSetup) throws InterruptedException {
        var healthy = scenarioSetup.healthy(lab -> lab);
        var leader = healthy.other();
        new FaultInjector(healthy.lab(), ProgressReporter.silent())
                .addHidden(
                        FaultSpec.parse(
                                "delay %s %sms".formatted(leader.name(), DELAY.toMillis())));
        return new IncidentContext(healthy.lab(), healthy.shopDir(), leader, healthy.node());
    }

    @Override
    public boolean hasSymptoms(IncidentContext context) {
        // Probe with an order, since the pager shows the latency of the last one.
        var orderLog = new OrderLog(context.shopDir());
        return orderLog.placeOrder(context.other().name(), context.store(context.other()))
                && orderLog.orders().getLast().millis() >= DELAY.multipliedBy(4).toMillis()
                && leads(context);
    }

    @Override
    public Optional<String> unrepaired(IncidentContext context) {
        return IncidentContext.problemIf(
                new FaultStore(context.lab().faultDaemon())
                        .effective()
                        .of(FaultKind.DELAY)
                        .findAny()
                        .isPresent(),
                leads(context)
                        ? "Writes are acknowledged, but they are as slow as before."
                        : "That helps, but the cause is still there and the problem can recur.");
    }

    @Override
    public List<String> solution(IncidentContext context) {
        var move =
                context.status(context.other()).filter(_ -> leads(context)).stream()
                        .map(it -> "ctl move-leader " + Long.toHexString(it.memberId()));
        return Stream.concat(move, Stream.of("fault heal delay " + context.node().name())).toList();
    }

    private static boolean leads(IncidentContext context) {
        return context.status(context.node()).filter(NodeStatus::isLeader).isPresent();
    }
}
