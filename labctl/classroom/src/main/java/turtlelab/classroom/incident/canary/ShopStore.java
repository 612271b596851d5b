package turtlelab.classroom.incident.canary;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.classroom.incident.ShopOrder;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.client.RemoteTxn;
import turtlelab.labctl.client.NodeClient;

/** A client for the shop's keys on one node. */
public record ShopStore(NodeClient node) {
    /** The key that the shop reads once and then watches. */
    public static final String PRICE = "shop/price";

    /** Any write to it restarts the shop. */
    public static final String RESTART = "shop/restart";

    /** The v2 directory of the shop's sessions. */
    public static final String SESSIONS = "/sessions";

    /** A value (empty if absent), its mod revision, and the store's revision. */
    public record ReadResult(String value, long modRevision, long revision) {}

    /**
     * Whether the write was acknowledged. It is a transaction, so that every Put in a node's
     * metrics is the participant's.
     */
    public boolean put(String key, String value) {
        return node.call(it -> it.keys().commit(new RemoteTxn().put(key, value, 0)))
                .toOptional()
                .isPresent();
    }

    public Optional<ReadResult> read(String key) {
        return read(RangeQuery.of(key)).map(ShopStore::readResult);
    }

    private Optional<RemoteKeySpace.Items> read(RangeQuery query) {
        return node.call(it -> it.keys().read(query)).toOptional();
    }

    private static ReadResult readResult(RemoteKeySpace.Items items) {
        return items.first()
                .map(it -> new ReadResult(it.value(), it.modified(), items.revision()))
                .orElse(new ReadResult("", 0, items.revision()));
    }

    /** Which of these orders the node lacks, by a linearizable read. */
    public Optional<List<ShopOrder>> missing(List<ShopOrder> orders) {
        return read(RangeQuery.ofPrefix(ShopOrder.PREFIX))
                .map(ShopStore::values)
                .map(has -> orders.stream().filter(it -> !it.isIn(has)).toList());
    }

    private static Map<String, String> values(RemoteKeySpace.Items items) {
        var values = new HashMap<String, String>();
        items.all().forEach(it -> values.put(it.key(), it.value()));
        return values;
    }

    /** The number of keys with this prefix, by a serializable read. */
    public Optional<Long> count(String prefix) {
        return read(RangeQuery.ofPrefix(prefix).countOnly().serializable()).map(RemoteKeySpace.Items::count);
    }
}
