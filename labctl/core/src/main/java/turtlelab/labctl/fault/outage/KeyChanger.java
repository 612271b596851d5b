package turtlelab.labctl.fault.outage;

import java.util.function.Consumer;
import turtlelab.common.client.RangeQuery;

/** A writer of the keys that change during an outage. It touches only its own keys, and never repeats a value. */
record KeyChanger(OutageCluster cluster, Consumer<String> beforeWrite) {
    private static final String NAME = "outage-";
    private static final int CREATED_KEYS = 3;

    /** Creates three keys, and updates the last of them and an earlier one, each at a revision of its own. */
    void changeUnder(String prefix) throws InterruptedException {
        long before = cluster.call(
                        it -> it.keys().read(RangeQuery.ofPrefix(prefix + NAME).countOnly()))
                .count();
        for (int i = 1; i <= CREATED_KEYS; i++) {
            put(prefix, before + i, "created");
        }
        put(prefix, Math.max(1, before - 1), "updated");
        put(prefix, before + CREATED_KEYS, "updated");
    }

    private void put(String prefix, long number, String change) throws InterruptedException {
        var name = NAME + number;
        beforeWrite.accept(prefix + name);
        cluster.call(it -> it.keys().put(prefix + name, name + "-" + change, 0));
    }
}
