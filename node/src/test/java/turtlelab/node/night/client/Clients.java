package turtlelab.node.night.client;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import turtlelab.node.night.cluster.Conviction;
import turtlelab.node.night.cluster.Portrait;
import turtlelab.node.night.cluster.Turtles;

/**
 * All clients, each on its own thread. They can be paused.
 */
public final class Clients implements AutoCloseable {
    private static final int WRITERS = 24;
    private static final int V2_WRITERS = 8;
    private static final int TENANTS = 4;
    private static final int COUNTING = 3;
    private static final int PATIENCE_SECONDS = 30;
    private static final int LONGEST_REST_NANOS = 40_000_000;

    private final Ledger ledger = new Ledger();
    private final Set<Client> clients = new LinkedHashSet<>();
    private final List<Thread> threads = new ArrayList<>();

    /**
 * Clients take the read lock; pausing takes the write lock.
 */
    private final ReentrantReadWriteLock turn = new ReentrantReadWriteLock(true);

    private final Random chance;
    private volatile boolean closed;

    /**
 * Creates the clients paused.
 */
    public Clients(Turtles turtles, long seed) {
        turn.writeLock().lock();
        chance = new Random(seed);
        var v3 = new V3Keys(turtles, chance);
        var v2 = new V2Keys(turtles, chance);
        for (int i = 0; i < WRITERS; i++) {
            start(new Writer("w" + i + "/", v3, ledger, chance));
        }
        for (int i = 0; i < V2_WRITERS; i++) {
            start(new Writer("/v2-" + i + "/", v2, ledger, chance));
        }
        for (int i = 0; i < TENANTS; i++) {
            start(new Tenant(turtles, ledger, chance));
        }
        var counter = new Counter("counter", v3, ledger);
        var v2Counter = new Counter("/counter", v2, ledger);
        for (int i = 0; i < COUNTING; i++) {
            start(counter);
            start(v2Counter);
        }
    }

    private void start(Client client) {
        clients.add(client);
        threads.add(Thread.ofVirtual().name("client").start(() -> run(client)));
    }

    private void run(Client client) {
        while (!closed) {
            turn.readLock().lock();
            try {
                client.act();
            } catch (RuntimeException e) {
                ledger.complain(Optional.of("a client failed: " + e));
            } finally {
                turn.readLock().unlock();
            }
            LockSupport.parkNanos(chance.nextInt(LONGEST_REST_NANOS));
        }
    }

    /**
 * Pauses the clients and waits until none is busy.
 */
    public void hold() throws Conviction, InterruptedException {
        if (!turn.writeLock().tryLock(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            throw new Conviction(
                    "a client waits for " + PATIENCE_SECONDS + " s, beyond its deadline");
        }
    }

    public void letGo() {
        turn.writeLock().unlock();
    }

    /**
 * Checks the members' common state against the clients' models. They must be paused.
 * @throws Conviction listing lost writes and unexpected values
 */
    public void judge(Portrait common) throws Conviction {
        var complaints = ledger.complaints();
        clients.forEach(client -> complaints.addAll(client.judge(common)));
        if (!complaints.isEmpty()) {
            throw Conviction.of(complaints);
        }
    }

    /**
 * The cluster was restored to at least this revision and v2 index.
 */
    public void rewind(long revision, long index) {
        clients.forEach(client -> client.rewind(new Client.Restored(revision, index)));
    }

    public long acknowledged() {
        return ledger.acknowledged();
    }

    public long unknown() {
        return ledger.unknown();
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
