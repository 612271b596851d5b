package turtlelab.node.sim;

import java.io.IOException;
import java.util.Collection;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Consensus.ReadCallback;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.engine.RaftBootstrap;
import turtlelab.node.consensus.wal.WalCorruptedException;
import turtlelab.node.sim.check.CheckedLogStore;
import turtlelab.node.sim.check.FaultCoverage.Fact;
import turtlelab.node.sim.check.InvariantViolation;
import turtlelab.node.sim.check.InvariantViolation.Invariant;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.check.VirtualScheduler;
import turtlelab.node.sim.disk.DiskFaultHook;
import turtlelab.node.sim.disk.SimulatedDisk;
import turtlelab.node.sim.state.RegisterSnapshot;

/** A machine with a disk, on which the node runs, stops, pauses and starts again. */
public final class SimulatedNode {
    private final int number;
    private final SimulatedCluster cluster;
    private final SimulationWorld world;
    private final SplittableRandom random;
    private final NodeBugs bugs;
    private final SimulatedDisk disk = new SimulatedDisk();
    private final CheckedLogStore.LogModel logModel;
    private final SimulatedPause pause = new SimulatedPause();
    private final NodeBackend backend;
    private @Nullable NodeRun run;
    private int runs;
    private int diskSlowness = 1;
    private int stateSlowness;
    private boolean powerGoes;
    private @Nullable Runnable fault;
    private Lifecycle lifecycle = Lifecycle.ALIVE;

    /** Whether a node may start again. */
    private enum Lifecycle {
        ALIVE,
        DISK_LOST,
        REMOVED
    }

    SimulatedNode(
            int number,
            SimulatedCluster cluster,
            SimulationWorld world,
            NodeBackend backend,
            SplittableRandom random,
            NodeBugs bugs) {
        this.number = number;
        this.cluster = cluster;
        this.world = world;
        this.random = random;
        this.bugs = bugs;
        this.stateSlowness = cluster.stateSlowness();
        this.logModel = new CheckedLogStore.LogModel(id(), world.model(), world.coverage());
        this.backend = backend;
    }

    public int number() {
        return number;
    }

    MemberId id() {
        return RegisterSnapshot.id(number);
    }

    /** The number of the current run, which tells it from runs before a crash. */
    public int run() {
        return runs;
    }

    boolean up() {
        return run != null;
    }

    boolean lost() {
        return lifecycle == Lifecycle.DISK_LOST;
    }

    public boolean isLeader() {
        return run != null && run.isLeader();
    }

    public long term() {
        return run == null ? 0 : run.term();
    }

    long applied() {
        return run == null ? 0 : run.applied();
    }

    /** Whether the membership is on disk, and so survives a crash. */
    boolean hasPersisted(Membership membership) {
        return run != null && backend.remembered().equals(membership);
    }

    /** Writes the log of an initial member. */
    void bootstrap(Collection<Peer> initialMembers) {
        var entries = RaftBootstrap.entries(initialMembers);
        try (var wal = NodeRun.openWal(disk, bugs)) {
            var log = new CheckedLogStore(wal, logModel);
            if (backend.bootstrap(world.model().bootstrapped(id(), entries, initialMembers))) {
                log.restart(entries.getLast().position(), RaftBootstrap.hardState(entries));
            } else {
                RaftBootstrap.write(log, entries);
            }
        } catch (IOException e) {
            throw new InvariantViolation(Invariant.NODE_STOPPED, "bootstrap: %s", e);
        }
    }

    void start() {
        runs++;
        var context = new NodeRun.Context(this, cluster, world, random.split(), bugs);
        try {
            run = new NodeRun(context, disk, logModel, backend);
            world.trace().event("n%d starts", number);
            run.begin();
        } catch (WalCorruptedException e) {
            world.trace().event("n%d refuses to start", number);
            refusedToStart(e);
        } catch (InvariantViolation e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new InvariantViolation(Invariant.NODE_STOPPED, "n%d: %s", number, e);
        }
    }

    void startIfDown() {
        if (run == null && lifecycle == Lifecycle.ALIVE) {
            start();
        }
    }

    /** Stops the node in the middle of whatever it does. */
    void crash(boolean power, SplittableRandom how) {
        if (run == null) {
            return;
        }
        world.trace().event(power ? "n%d loses power" : "n%d is killed", number);
        world.coverage().count(power ? Fact.POWER_LOSSES : Fact.KILLS);
        var ended = run;
        end();
        ended.leaveHalfDone(disk, how);
        disk.setFaults(DiskFaultHook.NONE);
        if (power) {
            disk.losePower(how);
            backend.lostPower(how);
        } else {
            disk.kill();
            backend.killed();
        }
    }

    /** Stops the node gracefully. */
    void stop(boolean awaitApply) {
        var stopping = run;
        if (stopping == null) {
            return;
        }
        world.trace().event("n%d is stopped", number);
        world.coverage().count(Fact.ORDERLY_STOPS);
        end();
        try {
            stopping.stop(awaitApply);
        } catch (InvariantViolation e) {
            throw e;
        } catch (IOException _) {
            world.coverage().count(Fact.FAILED_SYNCS);
        } catch (RuntimeException e) {
            if (!backend.diskFailed()) {
                throw new InvariantViolation(Invariant.NODE_STOPPED, "n%d: %s", number, e);
            }
        }
        disk.kill();
        backend.killed();
    }

    /** Schedules a fault in the state file. */
    void injectFileFault() {
        if (run != null) {
            backend.injectFileFault(random);
        }
    }

    /** Handles a crash that happened during a state operation. */
    void handleStateCrash() {
        if (backend.crashed()) {
            crashedInState();
        }
    }

    /** Whether a fault in the state file explains the exit; if so, handles it. */
    boolean crashedInState() {
        if (!backend.diskFailed()) {
            return false;
        }
        if (run != null) {
            world.coverage().count(Fact.ENDS_IN_THE_STATES_FILE);
            crash(random.nextBoolean(), random);
            restartSoon();
        }
        return true;
    }

    private void end() {
        run = null;
        pause.forget();
        powerGoes = false;
    }

    /** Wipes the disk or flips one bit; false if the node survives. */
    boolean loseDisk(SplittableRandom how) {
        if (run == null) {
            return false;
        }
        crash(false, how);
        if (how.nextBoolean()) {
            disk.wipe();
            if (bugs.startsEmptied()) {
                backend.wiped();
                start();
                return false;
            }
            lifecycle = Lifecycle.DISK_LOST;
            world.trace().event("n%d loses its disk and must not start with an empty one", number);
            return true;
        }
        disk.flipBit(".wal", how);
        world.trace().event("n%d has a flipped bit in its log", number);
        lifecycle = Lifecycle.DISK_LOST;
        start();
        if (run != null) {
            lifecycle = Lifecycle.ALIVE;
        }
        return run == null;
    }

    private void refusedToStart(WalCorruptedException refusal) {
        end();
        if (lifecycle != Lifecycle.DISK_LOST) {
            throw new InvariantViolation(Invariant.NODE_STOPPED, "n%d: %s", number, refusal.getMessage());
        }
        world.coverage().count(Fact.ROTTEN_LOGS_REFUSED);
    }

    /** The node learnt that it was removed. */
    void removed() {
        if (world.model().membership().contains(id())) {
            throw new InvariantViolation(Invariant.MEMBERSHIP, "n%d stops as if it were removed", number);
        }
        world.coverage().count(Fact.NODES_REMOVED);
        world.trace().event("n%d was removed and stops", number);
        lifecycle = Lifecycle.REMOVED;
        end();
        disk.kill();
    }

    /** A sync failed: the process ends at once, and sometimes it was the whole machine. */
    void diskFailed() {
        world.coverage().count(Fact.FAILED_SYNCS);
        crash(random.nextBoolean(), random);
        restartSoon();
    }

    void pause() {
        if (run != null && pause.begin()) {
            world.trace().event("n%d is paused", number);
        }
    }

    void resume() {
        if (pause.isPaused()) {
            world.trace().event("n%d goes on", number);
            pause.end();
        }
    }

    public void setDiskSlowness(int times) {
        diskSlowness = times;
    }

    int diskSlowness() {
        return diskSlowness;
    }

    public void setStateSlowness(int times) {
        stateSlowness = times;
    }

    int stateSlowness() {
        return stateSlowness;
    }

    void failNextSync() {
        if (run != null) {
            disk.failNextSync();
        }
    }

    void losePowerInNextWrite() {
        powerGoes = run != null;
    }

    boolean powerGoesInThisWrite() {
        return powerGoes;
    }

    void losePowerNow() {
        crash(true, random);
        restartSoon();
    }

    private void restartSoon() {
        world.scheduler().after(random.nextLong(2000 * VirtualScheduler.MILLI), this::startIfDown);
    }

    /** Runs an action on the backend, unless the node is down. */
    public void withBackend(Consumer<NodeBackend.Instance> action) {
        later(0, withBackend -> action.accept(withBackend.instance()));
    }

    /** Schedules a fault for shortly after another member forwards a write to this node. */
    void onForwardedWrite(Runnable what) {
        fault = what;
    }

    void receive(RaftMessage message) {
        if (fault != null && message instanceof RaftMessage.ForwardedCommands) {
            world.scheduler().after(random.nextLong(8 * VirtualScheduler.MILLI) + 1, fault);
            fault = null;
        }
        later(0, withBackend -> withBackend.receive(message));
    }

    void propose(Bytes command, Consumer<RaftRefusal> refused) {
        later(0, withBackend -> withBackend.propose(command, refused));
    }

    void propose(MembershipChange change, Bytes context) {
        later(0, withBackend -> withBackend.propose(change, context));
    }

    void readIndex(ReadCallback callback) {
        later(0, withBackend -> withBackend.readIndex(callback));
    }

    void transfer(MemberId to) {
        later(0, withBackend -> withBackend.transfer(to));
    }

    /** Calls back with the applied index as soon as it is at least the one given. */
    void whenApplied(long index, LongConsumer callback) {
        if (run != null) {
            run.whenApplied(index, callback);
        }
    }

    /** Schedules an action. It is dropped if this run ends first, and deferred by a pause. */
    void later(long nanos, Consumer<NodeRun> action) {
        var then = runs;
        Runnable guarded = () -> {
            var withBackend = run;
            if (withBackend != null && runs == then) {
                action.accept(withBackend);
            }
        };
        if (nanos == 0) {
            pause.runOrDefer(guarded);
        } else {
            world.scheduler().after(nanos, () -> pause.runOrDefer(guarded));
        }
    }

    /** A human-readable status. */
    String describe() {
        var withBackend = run;
        var doing = withBackend == null ? lifecycle.name() + " and down" : withBackend.describe();
        return "n%d%s: %s".formatted(number, pause.isPaused() ? " (paused)" : "", doing);
    }
}
