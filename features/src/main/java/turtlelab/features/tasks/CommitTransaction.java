package turtlelab.features.tasks;

import java.util.List;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.common.client.RemoteTxn;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseTheApi;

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
                        "'%s': a row begins with if, if missing, put or delete".formatted(operation));
            }
        }

        private boolean isWrite() {
            return !operation.startsWith("if");
        }

        private void addTo(RemoteTxn txn) {
            switch (operation) {
                case "if" -> txn.ifValue(key, value);
                case "if missing" -> txn.ifAbsent(key);
                case "put" -> txn.put(key, value, 0);
                default -> txn.delete(key);
            }
        }
    }

    public static Performable of(List<Row> rows) {
        return Task.where("{0} commits a transaction", (Actor actor) -> commit(actor, rows));
    }

    private static void commit(Actor actor, List<Row> rows) {
        var api = UseTheApi.as(actor);
        var writes = rows.stream().filter(Row::isWrite).toList();
        for (var write : writes) {
            if (write.operation().equals("put")) {
                api.beforePut(write.key());
            } else {
                RunTheLab.as(actor).lab().beforeWriting(write.key());
            }
        }
        var txn = new RemoteTxn();
        rows.forEach(it -> it.addTo(txn));
        boolean succeeded = api.requests().callOnce(it -> it.keys().commit(txn)).succeeded();
        actor.remember(OUTCOME, succeeded ? "succeeded" : "failed");
        for (var write : succeeded ? writes : List.<Row>of()) {
            if (write.operation().equals("put")) {
                api.remember(write.key(), write.value(), 0);
            } else {
                api.forget(write.key());
            }
        }
    }
}
