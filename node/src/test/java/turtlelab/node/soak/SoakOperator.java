package turtlelab.node.soak;

import static turtlelab.node.soak.SoakCounters.Done.COMPACTIONS;
import static turtlelab.node.soak.SoakCounters.Done.DEFRAGMENTATIONS;
import static turtlelab.node.soak.SoakCounters.Done.KILLS;
import static turtlelab.node.soak.SoakCounters.Done.MEMBERS_ADDED;
import static turtlelab.node.soak.SoakCounters.Done.MEMBERS_REMOVED;
import static turtlelab.node.soak.SoakCounters.Done.MEMBERS_REPLACED;
import static turtlelab.node.soak.SoakCounters.Done.ORDERLY_STOPS;
import static turtlelab.node.soak.SoakCounters.Done.PAUSES;
import static turtlelab.node.soak.SoakCounters.Done.SNAPSHOTS_RESTORED;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import turtlelab.api.CompactionRequest;
import turtlelab.api.DefragmentRequest;
import turtlelab.api.RangeRequest;
import turtlelab.node.soak.cluster.SoakCluster;
import turtlelab.node.soak.cluster.SoakMember;
import turtlelab.node.soak.cluster.SoakViolationException;

/** An executor of actions that returns a description of each. */
final class SoakOperator {
    private static final int STOPPING_SECONDS = 30;
    private static final int FEW_REVISIONS = 50;
    private static final long MAX_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final RangeRequest ANY =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("any")).build();

    private final SoakCluster soakCluster;
    private final SoakMembership soakMembership;
    private final BackupRestorer backup;
    private final SoakCounters soakCounters;
    private final RandomGenerator random;
    private volatile long defragmentationNanos = 300_000_000;

    SoakOperator(SoakCluster soakCluster, BackupRestorer backup, SoakCounters soakCounters, RandomGenerator random) {
        this.random = random;
        this.soakCluster = soakCluster;
        this.soakMembership = new SoakMembership(soakCluster);
        this.backup = backup;
        this.soakCounters = soakCounters;
    }

    String perform(SoakAction action) throws SoakViolationException, IOException, InterruptedException {
        return switch (action) {
            case SoakAction.Kill(var index) -> kill(up(index));
            case SoakAction.KillAll() -> killAll();
            case SoakAction.Stop(var index) -> stop(up(index));
            case SoakAction.Pause(var index, var millis) -> pause(up(index), millis);
            case SoakAction.Defragment(var index) -> defragment(up(index));
            case SoakAction.DefragmentAndKill(var index, var percent) -> defragmentAndKill(up(index), percent);
            case SoakAction.Compact(var revisions) -> compact(revisions);
            case SoakAction.Restore(var index) -> counted(SNAPSHOTS_RESTORED, backup.restore(soakCluster.at(index)));
            case SoakAction.Add(var learner) -> counted(MEMBERS_ADDED, soakMembership.add(learner));
            case SoakAction.Replace(var index) ->
                counted(MEMBERS_REPLACED, soakMembership.replace(soakCluster.at(index)));
            case SoakAction.Remove(var index) -> counted(MEMBERS_REMOVED, soakMembership.remove(soakCluster.at(index)));
        };
    }

    private String counted(SoakCounters.Done done, String description) {
        soakCounters.count(done);
        return description;
    }

    /** Returns the member, starting it if it is down. */
    private SoakMember up(int index) throws SoakViolationException, IOException, InterruptedException {
        var member = soakCluster.at(index);
        if (!member.isUp()) {
            soakCluster.startAll();
        }
        return member;
    }

    private String kill(SoakMember member) throws InterruptedException {
        member.kill();
        return counted(KILLS, "killed " + member.name());
    }

    private String killAll() throws InterruptedException {
        for (var member : soakCluster.all()) {
            kill(member);
        }
        return "killed all";
    }

    private String stop(SoakMember member) throws SoakViolationException, InterruptedException {
        member.terminate(STOPPING_SECONDS);
        return counted(ORDERLY_STOPS, "stopped " + member.name() + " (SIGTERM)");
    }

    private String pause(SoakMember member, int millis) throws IOException, InterruptedException {
        member.pause(millis);
        return counted(PAUSES, "paused " + member.name() + " for " + millis + " ms");
    }

    private String defragment(SoakMember member) {
        long from = System.nanoTime();
        member.maintenance().defragment(DefragmentRequest.getDefaultInstance());
        defragmentationNanos = System.nanoTime() - from;
        return counted(DEFRAGMENTATIONS, "defragmented " + member.name());
    }

    /** Compacts first, so that there is free space to reclaim. */
    private String defragmentAndKill(SoakMember member, int percent)
            throws SoakViolationException, IOException, InterruptedException {
        compact(FEW_REVISIONS);
        long nanos = percent < 100 ? defragmentationNanos / 100 * percent : MAX_NANOS;
        var defragmentation = Thread.ofVirtual().name("defragmentation").start(() -> defragmentUntilItIsKilled(member));
        boolean whole = defragmentation.join(Duration.ofNanos(nanos));
        kill(member);
        defragmentation.join();
        return whole
                ? "compacted, defragmented %s (%d ms), and killed it right after"
                        .formatted(member.name(), defragmentationNanos / 1_000_000)
                : "compacted, and killed %s after %d ms of defragmentation".formatted(member.name(), nanos / 1_000_000);
    }

    private void defragmentUntilItIsKilled(SoakMember member) {
        try {
            defragment(member);
        } catch (StatusRuntimeException e) {
            if (member.isUp()) {
                throw e;
            }
        }
    }

    private String compact(int revisions) throws SoakViolationException, IOException, InterruptedException {
        soakCluster.startQuorum();
        SoakRetry.run("a compaction", () -> {
            var member = soakCluster.any(random);
            long now = member.kv().range(ANY).getHeader().getRevision();
            long at = Math.max(1, now - revisions);
            member.kv().compact(CompactionRequest.newBuilder().setRevision(at).build());
        });
        return counted(COMPACTIONS, "compacted all but " + revisions + " revisions");
    }
}
