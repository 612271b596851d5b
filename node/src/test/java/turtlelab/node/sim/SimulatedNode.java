package turtlelab.node.sim;

import java.io.IOException;
import java.util.Collection;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Consensus.ReadAnswer;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.Message;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.Refusal;
import turtlelab.node.consensus.engine.Bootstrap;
import turtlelab.node.consensus.log.WalCorruptedException;
import turtlelab.node.sim.check.Evidence.Fact;
import turtlelab.node.sim.check.Scheduler;
import turtlelab.node.sim.check.Violation;
import turtlelab.node.sim.check.Violation.Promise;
import turtlelab.node.sim.check.WatchedLog;
import turtlelab.node.sim.check.World;
import turtlelab.node.sim.disk.DiskFaults;
import turtlelab.node.sim.disk.SimulatedDisk;
import turtlelab.node.sim.state.StateImage;

/** A machine with a disk, on which the node runs, stops, pauses and starts again. */
public final class SimulatedNode {
    private final int number;
    private final Cluster cluster;
    private final World world;
    private final SplittableRandom chance;
    private final NodeBugs bugs;
    private final SimulatedDisk disk = new SimulatedDisk();
    private final WatchedLog.Memory memory;
    private final Pause pause = new Pause();
    private final Body body;
    private @Nullable NodeRun run;
    private int runs;
    private int diskSlowness = 1;
    private int stateSlowness;
    private boolean powerGoes;
    private @Nullable Runnable fault;
    private Fate fate = Fate.ALIVE;

    /** Whether a node may start again. */
    private enum Fate {
        ALIVE,
        DISK_LOST,
        REMOVED
    }

    SimulatedNode(
            int number,
            Cluster cluster,
            World world,
            Body body,
            SplittableRandom chance,
            NodeBugs bugs) {
        this.number = number;
        this.cluster = cluster;
        this.world = world;
        this.chance = chance;
        this.bugs = bugs;
        this.stateSlowness = cluster.stateSlowness();
        this.memory = new WatchedLog.Memory(id(), world.ledger(), world.evidence());
        this.body = body;
    }

    public int number() {
        return number;
    }

    MemberId id() {
        return StateImage.id(number);
    }

    /**
 * The number of the current run, which tells it from runs before a crash.
 */
    public int run() {
        return runs;
    }

    boolean up() {
        return run != null;
    }

    boolean lost() {
        return fate == Fate.DISK_LOST;
    }

    public boolean leads() {
        return run != null && run.leads();
    }

    public long term() {
        return run == null ? 0 : run.term();
    }

    long applied() {
        return run == null ? 0 : run.applied();
    }

    /**
 * Whether the membership is on disk, and so survives a crash.
 */
    boolean remembers(Membership membership) {
        return run != null && body.remembered().equals(membership);
    }

    /**
 * Writes the log of an initial member.
 */
    void bootstrap(Collection<Peer> founders) {
        var entries = Bootstrap.entries(founders);
        try (var wal = NodeRun.openWal(disk, bugs)) {
            var log = new WatchedLog(wal, memory);
            if (body.founds(world.ledger().founded(id(), entries, founders))) {
                log.restart(entries.getLast().position(), Bootstrap.hardState(entries));
            } else {
                Bootstrap.write(log, entries);
            }
        } catch (IOException e) {
            throw new Violation(Promise.NODE_STOPPED, "bootstrap: %s", e);
        }
    }

    void start() {
        runs++;
        var context = new NodeRun.Context(this, cluster, world, chance.split(), bugs);
        try {
            run = new NodeRun(context, disk, memory, body);
            world.trace().event("n%d starts", number);
            run.begin();
        } catch (WalCorruptedException e) {
            world.trace().event("n%d refuses to start", number);
            refusedToStart(e);
        } catch (Violation e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new Violation(Promise.NODE_STOPPED, "n%d: %s", number, e);
        }
    }

    void startIfDown() {
        if (run == null && fate == Fate.ALIVE) {
            start();
        }
    }

    /** Stops the node in the middle of whatever it does. */
    void crash(boolean power, SplittableRandom how) {
        if (run == null) {
            return;
        }
        world.trace().event(power ? "n%d loses power" : "n%d is killed", number);
        world.evidence().count(power ? Fact.POWER_LOSSES : Fact.KILLS);
        var ended = run;
        end();
        ended.leaveHalfDone(disk, how);
        disk.setFaults(DiskFaults.NONE);
        if (power) {
            disk.losePower(how);
            body.lostPower(how);
        } else {
            disk.kill();
            body.killed();
        }
    }

    /**
 * Stops the node gracefully.
 */
    void stop(boolean patient) {
        var stopping = run;
        if (stopping == null) {
            return;
        }
        world.trace().event("n%d is stopped", number);
        world.evidence().count(Fact.ORDERLY_STOPS);
        end();
        try {
            stopping.stop(patient);
        } catch (Violation e) {
            throw e;
        } catch (IOException _) {
            world.evidence().count(Fact.FAILED_SYNCS);
        } catch (RuntimeException e) {
            if (!body.diskFailed()) {
                throw new Violation(Promise.NODE_STOPPED, "n%d: %s", number, e);
            }
        }
        disk.kill();
        body.killed();
    }

    /**
 * Schedules a fault in the state file.
 */
    void strikeFile() {
        if (run != null) {
            body.strikeFile(chance);
        }
    }

    /**
 * Handles a crash that happened during a state operation.
 */
    void lookAfterState() {
        if (body.ended()) {
            endedInState();
        }
    }

    /**
 * Whether a fault in the state file explains the exit; if so, handles it.
 */
    boolean endedInState() {
        if (!body.diskFailed()) {
            return false;
        }
        if (run != null) {
            world.evidence().count(Fact.ENDS_IN_THE_STATES_FILE);
            crash(chance.nextBoolean(), chance);
            restartSoon();
        }
        return true;
    }

    private void end() {
        run = null;
        pause.forget();
        powerGoes = false;
    }

    /**
 * Wipes the disk or flips one bit; false if the node survives.
 */
    boolean loseDisk(SplittableRandom how) {
        if (run == null) {
            return false;
        }
        crash(false, how);
        if (how.nextBoolean()) {
            disk.wipe();
            if (bugs.startsEmptied()) {
                body.wiped();
                start();
                return false;
            }
            fate = Fate.DISK_LOST;
            world.trace().event("n%d loses its disk and must not start with an empty one", number);
            return true;
        }
        disk.rot(".wal", how);
        world.trace().event("n%d has a flipped bit in its log", number);
        fate = Fate.DISK_LOST;
        start();
        if (run != null) {
            fate = Fate.ALIVE;
        }
        return run == null;
    }

    private void refusedToStart(WalCorruptedException refusal) {
        end();
        if (fate != Fate.DISK_LOST) {
            throw new Violation(Promise.NODE_STOPPED, "n%d: %s", number, refusal.getMessage());
        }
        world.evidence().count(Fact.ROTTEN_LOGS_REFUSED);
    }

    /** The node learnt that it was removed. */
    void removed() {
        if (world.ledger().membership().contains(id())) {
            throw new Violation(Promise.MEMBERSHIP, "n%d stops as if it were removed", number);
        }
        world.evidence().count(Fact.NODES_REMOVED);
        world.trace().event("n%d was removed and stops", number);
        fate = Fate.REMOVED;
        end();
        disk.kill();
    }

    /** A sync failed: the process ends at once, and sometimes it was the whole machine. */
    void diskFailed() {
        world.evidence().count(Fact.FAILED_SYNCS);
        crash(chance.nextBoolean(), chance);
        restartSoon();
    }

    void pause() {
        if (run != null && pause.begin()) {
            world.trace().event("n%d is paused", number);
        }
    }

    void resume() {
        if (pause.isOn()) {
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
        crash(true, chance);
        restartSoon();
    }

    private void restartSoon() {
        world.scheduler().after(chance.nextLong(2000 * Scheduler.MILLI), this::startIfDown);
    }

    /**
 * Runs an action on the backend, unless the node is down.
 */
    public void live(Consumer<Body.Life> action) {
        later(0, live -> action.accept(live.life()));
    }

    /**
 * Schedules a fault for shortly after another member forwards a write to this node.
 */
    void onForwardedWrite(Runnable what) {
        fault = what;
    }

    void receive(Message message) {
        if (fault != null && message instanceof Message.ForwardedCommands) {
            world.scheduler().after(chance.nextLong(8 * Scheduler.MILLI) + 1, fault);
            fault = null;
        }
        later(0, live -> live.receive(message));
    }

    void propose(Bytes command, Consumer<Refusal> refused) {
        later(0, live -> live.propose(command, refused));
    }

    void propose(MembershipChange change, Bytes context) {
        later(0, live -> live.propose(change, context));
    }

    void readPoint(ReadAnswer answer) {
        later(0, live -> live.readPoint(answer));
    }

    void transfer(MemberId to) {
        later(0, live -> live.transfer(to));
    }

    /** Calls back with the applied index as soon as it is at least the one given. */
    void whenApplied(long index, LongConsumer look) {
        if (run != null) {
            run.whenApplied(index, look);
        }
    }

    /**
 * Schedules an action. It is dropped if this run ends first, and deferred by a pause.
 */
    void later(long nanos, Consumer<NodeRun> action) {
        var then = runs;
        Runnable guarded =
                () -> {
                    var live = run;
                    if (live != null && runs == then) {
                        action.accept(live);
                    }
                };
        if (nanos == 0) {
            pause.unlessOn(guarded);
        } else {
            world.scheduler().after(nanos, () -> pause.unlessOn(guarded));
        }
    }

    /**
 * A human-readable status.
 */
    String describe() {
        var live = run;
        var doing = live == null ? fate.name() + " and down" : live.describe();
        return "n%d%s: %s".formatted(number, pause.isOn() ? " (paused)" : "", doing);
    }
}
