package turtlelab.labctl.incident;

import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.join.base.InParallel;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.incident.shop.Order;
import turtlelab.labctl.incident.shop.Store;
import turtlelab.labctl.lab.LiveLab;

/**
 * A check of what the user would lose if the existing lab were replaced.
 */
public record Belongings(LiveLab lab) {
    /**
 * A phrase that says why the lab should be kept; empty if it holds nothing of value.
 */
    public Optional<String> worth() throws InterruptedException {
        var dossier = new Dossier(lab.folder());
        if (dossier.isAtHome()) {
            return Optional.of("an incident is open, which `labctl incident` shows");
        }
        if (lab.driver().carriesTheDaemon()) {
            return Optional.of("this lab has machines of the driver " + lab.lab().driver());
        }
        boolean isShop = dossier.hasMadeTheLab();
        var counts =
                InParallel.map(lab.lab().nodes(), it -> foreignKeys(lab.client(it), isShop))
                        .stream()
                        .flatMap(Optional::stream)
                        .toList();
        if (counts.isEmpty()) {
            return Optional.of("this lab does not respond, and may hold keys of yours");
        }
        return counts.stream()
                .filter(it -> it > 0)
                .findAny()
                .map(_ -> "this lab holds keys of yours");
    }

    /**
 * Counts the total first, so that a concurrent order is not mistaken for a user's key.
 */
    private static Optional<Long> foreignKeys(NodeClient node, boolean isShop) {
        var store = new Store(node);
        var all = store.count("");
        long own =
                Stream.of(Order.PREFIX, "shop/")
                        .filter(_ -> isShop)
                        .mapToLong(it -> store.count(it).orElse(0L))
                        .sum();
        long ofV2 =
                node.v2("/").found().stream()
                        .flatMap(it -> it.path("node").path("nodes").valueStream())
                        .filter(it -> !(isShop && it.path("key").asText().equals(Store.SESSIONS)))
                        .count();
        return all.map(it -> Math.max(0, it - own) + ofV2);
    }
}
