package turtlelab.node.sim.member;

import java.io.IOException;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.ClusterId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.replica.ReplicaSettings;
import turtlelab.node.replica.codec.MembershipCodec;
import turtlelab.node.sim.NodeBackend;
import turtlelab.node.sim.disk.DiskFaultHook;
import turtlelab.node.sim.disk.SimulatedFolder;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;

/** A node backend with the real replica, state and storage, on a disk that may crash or fail. */
final class FullMember implements NodeBackend {
    private static final String FILE = "state.mv";
    private static final int SOON = 60;

    private final ReferenceState reference;
    private final @Nullable RestoredSnapshot snapshot;
    private final SimulatedFolder disk = new SimulatedFolder();
    private FaultEffect effect = FaultEffect.FINE;
    private long durable;
    private int runs;

    /** The effect of a file fault on the process. */
    private enum FaultEffect {
        FINE,
        DISK_FAILED,
        ENDED
    }

    /**
     * @param snapshot the snapshot that initial members are restored from; null to start empty
     */
    FullMember(ReferenceState reference, @Nullable RestoredSnapshot snapshot) {
        this.reference = reference;
        this.snapshot = snapshot;
    }

    @Override
    public boolean bootstrap(Membership initialMembers) throws IOException {
        if (snapshot == null) {
            return false;
        }
        reference.begin(initialMembers);
        durable = initialMembers.members().size();
        try (var storage = Storage.open(disk.open(), FILE)) {
            snapshot.restoreInto(storage, new SnapshotMetadata(durable, 1, MembershipCodec.encode(initialMembers)));
        }
        return true;
    }

    @Override
    public Instance begin(StartContext context) throws IOException {
        effect = FaultEffect.FINE;
        disk.setFaults(DiskFaultHook.NONE);
        var workers = new SimulatedWorkers(context.delayer(), context.random());
        var settings = new ReplicaSettings(
                context.self(),
                new ClusterId(1),
                Duration.ofMillis(200),
                -1,
                new PerRunTime(context.world().scheduler(), ++runs),
                context.fatal());
        var storage = Storage.open(disk.open(), FILE);
        var replica = LocalReplica.open(settings, storage, workers);
        return new MemberRun(context, reference, workers, replica, index -> durable = index);
    }

    @Override
    public Membership remembered() {
        return reference.membershipAt(durable);
    }

    @Override
    public void killed() {
        disk.kill();
    }

    @Override
    public void lostPower(RandomGenerator random) {
        disk.losePower(random);
    }

    @Override
    public void wiped() {
        disk.wipe();
    }

    @Override
    public boolean crashed() {
        return effect == FaultEffect.ENDED;
    }

    @Override
    public boolean diskFailed() {
        return effect != FaultEffect.FINE;
    }

    /** Injects the fault into one of the next writes, syncs, truncations or renames. */
    @Override
    public void injectFileFault(RandomGenerator random) {
        var left = new int[] {random.nextInt(SOON)};
        var fails = random.nextInt(4) == 0;
        disk.tearWrites(random);
        disk.setFaults(operation -> {
            if (left[0]-- != 0) {
                return;
            }
            if (fails) {
                effect = FaultEffect.DISK_FAILED;
                throw new IOException("the disk failed to " + operation);
            }
            effect = FaultEffect.ENDED;
            disk.kill();
        });
    }
}
