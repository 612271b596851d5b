package turtlelab.node.night;

import static turtlelab.node.night.Tally.Done.COMPACTIONS;
import static turtlelab.node.night.Tally.Done.DEFRAGMENTATIONS;
import static turtlelab.node.night.Tally.Done.KILLS;
import static turtlelab.node.night.Tally.Done.MEMBERS_ADDED;
import static turtlelab.node.night.Tally.Done.MEMBERS_REMOVED;
import static turtlelab.node.night.Tally.Done.MEMBERS_REPLACED;
import static turtlelab.node.night.Tally.Done.ORDERLY_STOPS;
import static turtlelab.node.night.Tally.Done.PAUSES;
import static turtlelab.node.night.Tally.Done.SNAPSHOTS_RESTORED;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import turtlelab.node.night.cluster.Conviction;
import turtlelab.node.night.cluster.Turtle;
import turtlelab.node.night.cluster.Turtles;

/**
 * An executor of actions that returns a description of each.
 */
final class Operator {
    private static final int STOPPING_SECONDS = 30;
    private static final int FEW_REVISIONS = 50;
    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final RangeRequest ANY =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("any")).build();

    private final Turtles turtles;
    private final Changes changes;
    private final Backup backup;
    private final Tally tally;
    private final RandomGenerator chance;
    private volatile long defragmentationNanos = 300_000_000;

    Operator(Turtles turtles, Backup backup, Tally tally, RandomGenerator chance) {
        this.chance = chance;
        this.turtles = turtles;
        this.changes = new Changes(turtles);
        this.backup = backup;
        this.tally = tally;
    }

    String perform(Deed deed) throws Conviction, IOException, InterruptedException {
        return switch (deed) {
            case Deed.Kill(var place) -> kill(up(place));
            case Deed.KillAll() -> killAll();
            case Deed.Stop(var place) -> stop(up(place));
            case Deed.Pause(var place, var millis) -> pause(up(place), millis);
            case Deed.Defragment(var place) -> defragment(up(place));
            case Deed.DefragmentAndKill(var place, var percent) ->
                    defragmentAndKill(up(place), percent);
            case Deed.Compact(var revisions) -> compact(revisions);
            case Deed.Restore(var place) ->
                    counted(SNAPSHOTS_RESTORED, backup.restore(turtles.at(place)));
            case Deed.Add(var learner) -> counted(MEMBERS_ADDED, changes.add(learner));
            case Deed.Replace(var place) ->
                    counted(MEMBERS_REPLACED, changes.replace(turtles.at(place)));
            case Deed.Remove(var place) ->
                    counted(MEMBERS_REMOVED, changes.remove(turtles.at(place)));
        };
    }

    private String counted(Tally.Done done, String words) {
        tally.count(done);
        return words;
    }

    /**
 * Returns the member, starting it if it is down.
 */
    private Turtle up(int place) throws Conviction, IOException, InterruptedException {
        var member = turtles.at(place);
        if (!member.isUp()) {
            turtles.raise();
        }
        return member;
    }

    private String kill(Turtle member) throws InterruptedException {
        member.kill();
        return counted(KILLS, "killed " + member.name());
    }

    private String killAll() throws InterruptedException {
        for (var member : turtles.all()) {
            kill(member);
        }
        return "killed all";
    }

    private String stop(Turtle member) throws Conviction, InterruptedException {
        member.terminate(STOPPING_SECONDS);
        return counted(ORDERLY_STOPS, "stopped " + member.name() + " (SIGTERM)");
    }

    private String pause(Turtle member, int millis) throws IOException, InterruptedException {
        member.pause(millis);
        return counted(PAUSES, "paused " + member.name() + " for " + millis + " ms");
    }

    private String defragment(Turtle member) {
        long from = System.nanoTime();
        member.upkeep().defragment(DefragmentRequest.getDefaultInstance());
        defragmentationNanos = System.nanoTime() - from;
        return counted(DEFRAGMENTATIONS, "defragmented " + member.name());
    }

    /**
 * Compacts first, so that there is free space to reclaim.
 */
    private String defragmentAndKill(Turtle member, int percent)
            throws Conviction, IOException, InterruptedException {
        compact(FEW_REVISIONS);
        long nanos = percent < 100 ? defragmentationNanos / 100 * percent : LONGEST_NANOS;
        var defragmentation =
                Thread.ofVirtual()
                        .name("defragmentation")
                        .start(() -> defragmentUntilItIsKilled(member));
        boolean whole = defragmentation.join(Duration.ofNanos(nanos));
        kill(member);
        defragmentation.join();
        return whole
                ? "compacted, defragmented %s (%d ms), and killed it right after"
                        .formatted(member.name(), defragmentationNanos / 1_000_000)
                : "compacted, and killed %s after %d ms of defragmentation"
                        .formatted(member.name(), nanos / 1_000_000);
    }

    private void defragmentUntilItIsKilled(Turtle member) {
        try {
            defragment(member);
        } catch (StatusRuntimeException e) {
            if (member.isUp()) {
                throw e;
            }
        }
    }

    private String compact(int revisions) throws Conviction, IOException, InterruptedException {
        turtles.raiseForAQuorum();
        Patience.with(
                "a compaction",
                () -> {
                    var member = turtles.any(chance);
                    long now = member.kv().range(ANY).getHeader().getRevision();
                    long at = Math.max(1, now - revisions);
                    member.kv().compact(CompactionRequest.newBuilder().setRevision(at).build());
                });
        return counted(COMPACTIONS, "compacted all but " + revisions + " revisions");
    }
}
