package turtlelab.features.tasks;

import java.util.List;
import java.util.Map;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.lab.ClusterRequests;

/** A task that commits a transaction once, and remembers whether its comparisons held. */
public final class CommitTransaction {
    /** The name under which the actor remembers {@code succeeded} or {@code failed}. */
    public static final String OUTCOME = "the outcome of the transaction";

    private CommitTransaction() {}

    /**
     * One row of a transaction.
     *
     * @param operation {@code if}, {@code if missing}, {@code put} or {@code delete}
     */
    public record Row(String operation, String key, String value) {
        public Row {
            if (!List.of("if", "if missing", "put", "delete").contains(operation)) {
                throw new IllegalArgumentException(
                        "'%s': a row begins with if, if missing, put or delete"
                                .formatted(operation));
            }
        }

        private boolean isWrite() {
            return !operation.startsWith("if");
        }

        private Map<String, ?> json() {
            var name = ClusterRequests.base64(key);
            var content = ClusterRequests.base64(value);
            return switch (operation) {
                case "if" -> Map.of("key", name, "target", "VALUE", "value", content);
                case "if missing" -> Map.of("key", name, "target", "CREATE", "create_revision", 0);
                case "put" -> Map.of("request_put", Map.of("key", name, "value", content));
                default -> Map.of("request_delete_range", Map.of("key", name));
            };
        }
    }

    public static Performable of(List<Row> rows) {
        return Task.where("{0} commits a transaction", (Actor actor) -> commit(actor, rows));
    }

    private static void commit(Actor actor, List<Row> rows) {
        var api = UseTheApi.as(actor);
        var writes = rows.stream().filter(Row::isWrite).toList();
        writes.forEach(it -> RunTheLab.as(actor).lab().beforeWriting(it.key()));
        var body =
                Map.of(
                        "compare",
                                rows.stream().filter(it -> !it.isWrite()).map(Row::json).toList(),
                        "success", writes.stream().map(Row::json).toList());
        boolean succeeded =
                api.requests().callOnce("/v3/kv/txn", body).path("succeeded").asBoolean();
        actor.remember(OUTCOME, succeeded ? "succeeded" : "failed");
        for (var write : succeeded ? writes : List.<Row>of()) {
            if (write.operation().equals("put")) {
                api.remember(write.key(), write.value());
            } else {
                api.forget(write.key());
            }
        }
    }
}
