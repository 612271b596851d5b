package turtlelab.node.soak.client;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import turtlelab.node.soak.cluster.MemberDump;
import turtlelab.node.soak.cluster.SoakCluster;
import turtlelab.node.soak.cluster.SoakViolationException;

/** All clients, each on its own thread. They can be paused. */
public final class SoakClients implements AutoCloseable {
    private static final int WRITERS = 24;
    private static final int V2_WRITERS = 8;
    private static final int LEASE_CLIENTS = 4;
    private static final int COUNTING = 3;
    private static final int TIMEOUT_SECONDS = 30;
    private static final int MAX_DELAY_NANOS = 40_000_000;

    private final WriteStats writeStats = new WriteStats();
    private final Set<SoakClient> clients = new LinkedHashSet<>();
    private final List<Thread> threads = new ArrayList<>();

    /** Clients take the read lock; pausing takes the write lock. */
    private final ReentrantReadWriteLock turn = new ReentrantReadWriteLock(true);

    private final Random random;
    private volatile boolean closed;

    /** Creates the clients paused. */
    public SoakClients(SoakCluster soakCluster, long seed) {
        turn.writeLock().lock();
        random = new Random(seed);
        var v3 = new SoakV3Keys(soakCluster, random);
        var v2 = new SoakV2Keys(soakCluster, random);
        for (int i = 0; i < WRITERS; i++) {
            start(new SoakWriter("w" + i + "/", v3, writeStats, random));
        }
        for (int i = 0; i < V2_WRITERS; i++) {
            start(new SoakWriter("/v2-" + i + "/", v2, writeStats, random));
        }
        for (int i = 0; i < LEASE_CLIENTS; i++) {
            start(new SoakLeaseClient(soakCluster, writeStats, random));
        }
        var counter = new SoakCounterClient("counter", v3, writeStats);
        var v2Counter = new SoakCounterClient("/counter", v2, writeStats);
        for (int i = 0; i < COUNTING; i++) {
            start(counter);
            start(v2Counter);
        }
    }

    private void start(SoakClient client) {
        clients.add(client);
        threads.add(Thread.ofVirtual().name("client").start(() -> run(client)));
    }

    private void run(SoakClient client) {
        while (!closed) {
            turn.readLock().lock();
            try {
                client.act();
            } catch (RuntimeException e) {
                writeStats.report(Optional.of("a client failed: " + e));
            } finally {
                turn.readLock().unlock();
            }
            LockSupport.parkNanos(random.nextInt(MAX_DELAY_NANOS));
        }
    }

    /** Pauses the clients and waits until none is busy. */
    public void pause() throws SoakViolationException, InterruptedException {
        if (!turn.writeLock().tryLock(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new SoakViolationException("a client waits for " + TIMEOUT_SECONDS + " s, beyond its deadline");
        }
    }

    public void resume() {
        turn.writeLock().unlock();
    }

    /**
     * Checks the members' common state against the clients' models. They must be paused.
     *
     * @throws SoakViolationException listing lost writes and unexpected values
     */
    public void verify(MemberDump common) throws SoakViolationException {
        var complaints = writeStats.violations();
        clients.forEach(client -> complaints.addAll(client.verify(common)));
        if (!complaints.isEmpty()) {
            throw SoakViolationException.of(complaints);
        }
    }

    /** The cluster was restored to at least this revision and v2 index. */
    public void rewind(long revision, long index) {
        clients.forEach(client -> client.rewind(new SoakClient.Restored(revision, index)));
    }

    public long acknowledged() {
        return writeStats.acknowledged();
    }

    public long unknown() {
        return writeStats.unknown();
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
