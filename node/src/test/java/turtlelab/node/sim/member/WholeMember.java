package turtlelab.node.sim.member;

import java.io.IOException;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.ClusterId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.replica.ReplicaSettings;
import turtlelab.node.replica.wire.MembershipCodec;
import turtlelab.node.sim.Body;
import turtlelab.node.sim.disk.DiskFaults;
import turtlelab.node.sim.disk.SimulatedFolder;
import turtlelab.node.storage.Mark;
import turtlelab.node.storage.Storage;

/**
 * A node backend with the real replica, state and storage, on a disk that may crash or fail.
 */
final class WholeMember implements Body {
    private static final String FILE = "state.mv";
    private static final int SOON = 60;

    private final Truth truth;
    private final @Nullable Inheritance inheritance;
    private final SimulatedFolder disk = new SimulatedFolder();
    private Fate fate = Fate.FINE;
    private long durable;
    private int runs;

    /**
 * The effect of a file fault on the process.
 */
    private enum Fate {
        FINE,
        DISK_FAILED,
        ENDED
    }

    /**
 * 
 * @param inheritance the snapshot that initial members are restored from; null to start empty
 */
    WholeMember(Truth truth, @Nullable Inheritance inheritance) {
        this.truth = truth;
        this.inheritance = inheritance;
    }

    @Override
    public boolean founds(Membership founders) throws IOException {
        if (inheritance == null) {
            return false;
        }
        truth.begin(founders);
        durable = founders.members().size();
        try (var storage = Storage.open(disk.open(), FILE)) {
            inheritance.into(storage, new Mark(durable, 1, MembershipCodec.encode(founders)));
        }
        return true;
    }

    @Override
    public Life begin(Birth birth) throws IOException {
        fate = Fate.FINE;
        disk.setFaults(DiskFaults.NONE);
        var turns = new Turns(birth.later(), birth.chance());
        var settings =
                new ReplicaSettings(
                        birth.self(),
                        new ClusterId(1),
                        Duration.ofMillis(200),
                        -1,
                        new LaterEachTime(birth.world().scheduler(), ++runs),
                        birth.fatal());
        var storage = Storage.open(disk.open(), FILE);
        var replica = LocalReplica.open(settings, storage, turns);
        return new MemberLife(birth, truth, turns, replica, index -> durable = index);
    }

    @Override
    public Membership remembered() {
        return truth.membershipAt(durable);
    }

    @Override
    public void killed() {
        disk.kill();
    }

    @Override
    public void lostPower(RandomGenerator how) {
        disk.losePower(how);
    }

    @Override
    public void wiped() {
        disk.wipe();
    }

    @Override
    public boolean ended() {
        return fate == Fate.ENDED;
    }

    @Override
    public boolean diskFailed() {
        return fate != Fate.FINE;
    }

    /**
 * Injects the fault into one of the next writes, syncs, truncations or renames.
 */
    @Override
    public void strikeFile(RandomGenerator how) {
        var left = new int[] {how.nextInt(SOON)};
        var fails = how.nextInt(4) == 0;
        disk.tearWrites(how);
        disk.setFaults(
                operation -> {
                    if (left[0]-- != 0) {
                        return;
                    }
                    if (fails) {
                        fate = Fate.DISK_FAILED;
                        throw new IOException("the disk failed to " + operation);
                    }
                    fate = Fate.ENDED;
                    disk.kill();
                });
    }
}
