package turtlelab.checker.check;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import turtlelab.checker.history.HistoryLine;

/** A model of all leases, built from the requests that name them and the keys attached to them. */
final class LeaseModel {

    private final Map<Long, LeaseLifetime> leases = new LinkedHashMap<>();
    private final RevisionModel model;

    LeaseModel(RevisionModel model) {
        this.model = model;
    }

    void accept(HistoryLine.Operation operation, int line) {
        long id = operation.request().lease();
        if (id != 0) {
            lease(id).add(operation, line);
        }
    }

    /** Attaches the keys. Call it once every change has its writer. */
    void complete() {
        for (var entry : model.entries()) {
            if (entry.change.lease() != 0) {
                lease(entry.change.lease()).attach(entry, model.next(entry));
            }
        }
    }

    LeaseLifetime lease(long id) {
        return leases.computeIfAbsent(id, LeaseLifetime::new);
    }

    Collection<LeaseLifetime> all() {
        return leases.values();
    }
}
