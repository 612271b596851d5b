package turtlelab.features.tasks;

import java.time.Duration;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.fixture.ScenarioLab;
import turtlelab.labctl.client.NodeResult;

/** A task that puts a value on any node or a given one, and records acknowledged writes. */
public final class PutValue {

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final String key;
    private final String value;

    private PutValue(String key, String value) {
        this.key = key;
        this.value = value;
    }

    public static PutValue of(String key, String value) {
        return new PutValue(key, value);
    }

    /** Retries on each node in turn until the put is acknowledged or times out. */
    public Performable within(Duration limit) {
        return Task.where(
                "{0} puts '%s' = '%s'".formatted(key, value),
                actor -> {
                    var lab = RunTheLab.as(actor).lab();
                    var api = UseTheApi.as(actor);
                    if (!retry(lab, api, limit)) {
                        throw new AssertionError(
                                "no turtle acknowledged %s within %s".formatted(key, limit));
                    }
                    api.remember(key, value);
                });
    }

    /** Tries once, at this turtle; an acknowledgement is remembered. */
    public Performable at(NodeSpec turtle) {
        return Task.where(
                "{0} tries to put '%s' = '%s' at %s".formatted(key, value, turtle.name()),
                actor -> {
                    var api = UseTheApi.as(actor);
                    if (isAcknowledged(api, turtle)) {
                        api.remember(key, value);
                    }
                });
    }

    private boolean retry(ScenarioLab lab, UseTheApi api, Duration limit) {
        try {
            return Deadline.in(limit, lab.live().time())
                    .await(
                            RETRY_INTERVAL,
                            () -> lab.turtles().stream().anyMatch(it -> isAcknowledged(api, it)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean isAcknowledged(UseTheApi api, NodeSpec turtle) {
        return switch (api.at(turtle).put(key, value)) {
            case NodeResult.Success<Long> _ -> true;
            case NodeResult.Failure<Long> _ -> false;
        };
    }
}
