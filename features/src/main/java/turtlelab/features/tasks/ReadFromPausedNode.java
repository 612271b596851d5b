package turtlelab.features.tasks;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.common.client.RangeQuery;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.questions.TheKeyValue;

/**
 * A task that sends a linearizable read to a paused node and resumes it while the request is
 * queued. A node that trusted its old leadership would return stale data.
 */
public final class ReadFromPausedNode {

    private ReadFromPausedNode() {}

    public static Performable of(String key, NodeSpec turtle) {
        return Task.where("{0} reads at %s while it is paused".formatted(turtle.name()), actor -> {
            var lab = RunTheLab.as(actor).lab();
            Callable<String> question =
                    () -> TheKeyValue.at(turtle, RangeQuery.of(key)).answeredBy(actor);
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                var answer = threads.submit(question);
                lab.resume(turtle);
                lab.timeline().add("resumed: " + turtle.name());
                var _ = answer.get(); // the actor remembers it
            } catch (InterruptedException | ExecutionException e) {
                throw new IllegalStateException(e);
            }
        });
    }
}
