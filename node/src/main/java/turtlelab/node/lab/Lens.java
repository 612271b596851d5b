package turtlelab.node.lab;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import turtlelab.join.hardship.Conversation;
import turtlelab.join.hardship.Reception;
import turtlelab.join.motion.Sight;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.Time;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Role;
import turtlelab.node.consensus.Status;
import turtlelab.node.consensus.threads.RaftConsensus;
import turtlelab.node.replica.Replica;

/**
 * An inspector that reports a node's role, timer and log to its lab. It works only on request: the engine hands over references, and the requesting thread formats them.
 * @param failures counts the client calls that failed
 */
public record Lens(RaftConsensus engine, Replica replica, LongSupplier failures) {

    private static final Pattern QUESTION =
            Pattern.compile(Sight.QUESTION + " (\\d{1,18}) (\\d{1,18})");
    private static final long PATIENCE_SECONDS = 2;

    /**
 * Returns a {@link Sight} as one line.
 * @param followsLab whether the node uses the lab's clock
 */
    public String answer(String question, boolean followsLab) throws IOException {
        if (question.equals(Sight.QUESTION)) {
            return Conversation.line(sight(look(0), LogPosition.ORIGIN, followsLab));
        }
        var words = QUESTION.matcher(question);
        if (!words.matches()) {
            return Reception.NOT_UNDERSTOOD;
        }
        var known = new LogPosition(Long.parseLong(words.group(1)), Long.parseLong(words.group(2)));
        return Conversation.line(sight(look(Sight.ENTRIES), known, followsLab));
    }

    private RaftConsensus.Seen look(int entries) throws IOException {
        try {
            return engine.look(entries).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            throw new IOException("the Raft engine does not respond", e);
        }
    }

    private Sight sight(RaftConsensus.Seen seen, LogPosition known, boolean followsLab) {
        var status = seen.glimpse().status();
        var standing =
                new Sight.Standing(
                        hex(status.self()),
                        office(status.role()),
                        status.term(),
                        hex(status.leader()),
                        hex(seen.glimpse().vote()));
        var lines = behind(known, seen.glimpse().tail()).stream().map(EntryWords::of).toList();
        var log =
                new Sight.Tail(
                        status.lastIndex(), status.commitIndex(), status.appliedIndex(), lines);
        return new Sight(
                standing,
                timing(seen, followsLab),
                log,
                names(status),
                status.membership().hashCode(),
                failures.getAsLong());
    }

    /** Two logs that share an entry share all before it. */
    private static List<Entry> behind(LogPosition known, List<Entry> tail) {
        int at = tail.stream().map(Entry::position).toList().indexOf(known);
        return tail.subList(at + 1, tail.size());
    }

    private static Sight.Timing timing(RaftConsensus.Seen seen, boolean followsLab) {
        var timer = seen.glimpse().timer();
        long tick = seen.tick().toNanos();
        return new Sight.Timing(
                seen.toNextTick().toNanos() + Math.max(0, timer.left() - 1) * tick,
                timer.length() * tick,
                timer.election() * tick,
                followsLab,
                Time.SYSTEM.nanos());
    }

    private Map<String, String> names(Status status) {
        var names = new HashMap<String, String>();
        for (var id : status.membership().members().keySet()) {
            replica.state()
                    .members()
                    .find(id)
                    .filter(member -> !member.name().isEmpty())
                    .ifPresent(member -> names.put(id.hex(), member.name()));
        }
        return names;
    }

    private static String hex(MemberId id) {
        return id.isNone() ? "" : id.hex();
    }

    private static Sight.Office office(Role role) {
        return switch (role) {
            case FOLLOWER -> Sight.Office.FOLLOWER;
            case PRE_CANDIDATE -> Sight.Office.ASKING;
            case CANDIDATE -> Sight.Office.CANDIDATE;
            case LEADER -> Sight.Office.LEADER;
            case LEARNER -> Sight.Office.LEARNER;
        };
    }
}
