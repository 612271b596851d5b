package turtlelab.classroom.view.source;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.journal.EventJournal;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.labctl.lab.LiveLab;

/** A poller of leases and locks. It asks only from the first leased key until the last lease has ended. */
final class LeasePoller {

    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final int MAX_SHOWN = 8;
    private static final LabEvent.Leases NONE = new LabEvent.Leases(List.of(), List.of());

    private final EventJournal journal;
    private final AtomicBoolean mayHaveLeases = new AtomicBoolean();

    LeasePoller(EventJournal journal) {
        this.journal = journal;
    }

    void noteLeasedKey() {
        mayHaveLeases.set(true);
    }

    /** Publishes the leases, and returns how long the next poll can wait. */
    Duration poll(LiveLab lab) {
        if (!mayHaveLeases.getAndSet(false)) {
            return ChangeWaiter.RESYNC_INTERVAL;
        }
        var leases = read(lab);
        journal.publish(leases.orElse(NONE));
        if (!leases.equals(Optional.of(NONE))) {
            mayHaveLeases.set(true);
        }
        return INTERVAL;
    }

    /** Only a leader knows the remaining time. In slow motion, a request could add to the messages on the stage. */
    private Optional<LabEvent.Leases> read(LiveLab lab) {
        var leader = journal.view().leader();
        if (leader.isEmpty() || lab.faultDaemon().pace() != ClockSpeed.FULL || !journal.hasReaders()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    read(lab.client(lab.spec().node(leader.get())).gateway().keys()));
        } catch (IOException | GatewayException _) { // the view already shows the node's state
            return Optional.empty();
        }
    }

    private static LabEvent.Leases read(RemoteKeySpace keys) throws IOException, GatewayException {
        var leases = new ArrayList<LabEvent.Lease>();
        var names = new TreeSet<String>();
        for (var lease : keys.listLeases(MAX_SHOWN)) {
            var id = Long.toHexString(lease.id());
            var shown = lease.keys().stream().limit(MAX_SHOWN).toList();
            leases.add(new LabEvent.Lease(
                    id,
                    lease.left(),
                    lease.granted(),
                    shown.stream().map(KeyWatcher::abbreviate).toList()));
            // etcd's locks and elections name each key after its lease.
            shown.stream()
                    .filter(it -> it.endsWith("/" + id))
                    .forEach(it -> names.add(it.substring(0, it.lastIndexOf('/'))));
        }
        var locks = new ArrayList<LabEvent.Lock>();
        for (var name : names) {
            locks.add(new LabEvent.Lock(
                    KeyWatcher.abbreviate(name),
                    keys.readLockQueue(name, MAX_SHOWN).stream()
                            .map(Long::toHexString)
                            .toList()));
        }
        return new LabEvent.Leases(leases, locks);
    }
}
