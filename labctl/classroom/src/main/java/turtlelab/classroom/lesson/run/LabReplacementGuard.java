package turtlelab.classroom.lesson.run;

import java.util.Optional;
import turtlelab.classroom.incident.ShopOrder;
import turtlelab.classroom.incident.canary.ShopStore;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.lab.LiveLab;

/** A check of what the user would lose if the existing lab were replaced. */
public record LabReplacementGuard(LiveLab lab) {
    /**
     * Throws a {@link LabException} that asks for {@code --replace}, unless nothing would be lost.
     */
    public void requireExpendable() throws InterruptedException {
        var reason = reasonToKeep();
        if (reason.isPresent()) {
            throw LabException.refused(reason.get()
                    + (lab.driver() instanceof MachineDriver
                            ? ": pass --replace to delete the data of their cluster; the machines stay"
                            : ": pass --replace to take the lab down, with all its data"));
        }
    }

    /** A phrase that says why the lab should be kept; empty if it holds nothing of value. */
    private Optional<String> reasonToKeep() throws InterruptedException {
        var incidents = new IncidentStore(lab.folder());
        if (incidents.isOpenInThisLab()) {
            return Optional.of("an incident is open, which `labctl incident` shows");
        }
        if (lab.driver().hasInstalledDaemon()) {
            return Optional.of(
                    "this lab has machines of the driver " + lab.spec().driver());
        }
        if (lab.folder().saved(ProgressStore.OWNER_KEY).isPresent()
                || lab.folder().isEmptied()) {
            return Optional.empty(); // its keys are the lesson's
        }
        boolean isShop = incidents.ownsLab();
        var counts = InParallel.map(lab.spec().nodes(), it -> userKeys(lab.client(it), isShop)).stream()
                .flatMap(Optional::stream)
                .toList();
        // Only a majority is sure to have every acknowledged key.
        if (counts.size() <= (isShop ? 0 : lab.spec().nodes().size() / 2)) {
            return Optional.of("this lab does not respond, and may hold keys of yours");
        }
        return counts.stream().filter(it -> it > 0).findAny().map(_ -> "this lab holds keys of yours");
    }

    /** Counts the total first, so that a concurrent order is not mistaken for a user's key. */
    private static Optional<Long> userKeys(NodeClient node, boolean isShop) {
        var store = new ShopStore(node);
        var all = store.count("");
        long own = isShop
                ? store.count(ShopOrder.PREFIX).orElse(0L)
                        + store.count("shop/").orElse(0L)
                : 0;
        long ofV2 = node.v2("/").toOptional().stream()
                .flatMap(it -> it.path("node").path("nodes").valueStream())
                .filter(it -> !(isShop && it.path("key").asText().equals(ShopStore.SESSIONS)))
                .count();
        return all.map(it -> Math.max(0, it - own) + ofV2);
    }
}
