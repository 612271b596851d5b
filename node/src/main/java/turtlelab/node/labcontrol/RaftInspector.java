package turtlelab.node.labcontrol;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.common.labcontrol.ControlConnection;
import turtlelab.common.labcontrol.ControlSocketServer;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.consensus.runtime.RaftConsensus;
import turtlelab.node.grpc.ClientCallLog;
import turtlelab.node.replica.Replica;

/**
 * An inspector that reports a node's role, timer and log to its lab. It works only on request: the
 * engine hands over references, and the requesting thread formats them.
 *
 * @param failures counts the client calls that failed
 */
public record RaftInspector(RaftConsensus engine, Replica replica, LongSupplier failures, ClientCallLog calls) {

    private static final Pattern REQUEST = Pattern.compile(RaftStatusReport.REQUEST + " (\\d{1,18}) (\\d{1,18})");
    private static final long TIMEOUT_SECONDS = 2;

    /**
     * Returns a {@link RaftStatusReport} as one line.
     *
     * @param followsLab whether the node uses the lab's clock
     */
    public String handle(String request, boolean followsLab) throws IOException {
        if (request.equals(RaftStatusReport.EXPIRE_TIMER)) {
            engine.expireElectionTimer();
            return handle(RaftStatusReport.REQUEST, followsLab);
        }
        if (request.equals(RaftStatusReport.ADVANCE_TIMER)) {
            engine.advanceElectionTimer();
            return handle(RaftStatusReport.REQUEST, followsLab);
        }
        if (request.equals(RaftStatusReport.REQUEST)) {
            return ControlConnection.encode(report(inspect(0), LogPosition.ORIGIN, followsLab));
        }
        var matcher = REQUEST.matcher(request);
        if (!matcher.matches()) {
            return ControlSocketServer.NOT_UNDERSTOOD;
        }
        var known = new LogPosition(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
        return ControlConnection.encode(report(inspect(RaftStatusReport.MAX_ENTRIES), known, followsLab));
    }

    private RaftConsensus.Inspection inspect(int entries) throws IOException {
        try {
            return engine.inspect(entries).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            throw new IOException("the Raft engine does not respond", e);
        }
    }

    private RaftStatusReport report(RaftConsensus.Inspection view, LogPosition known, boolean followsLab) {
        var status = view.view().status();
        var state = new RaftStatusReport.RoleState(
                hex(status.self()),
                reportedRole(status.role()),
                status.term(),
                hex(status.leader()),
                hex(view.view().vote()));
        var lines =
                after(known, view.view().tail()).stream().map(EntrySummary::of).toList();
        var log = new RaftStatusReport.LogTail(status.lastIndex(), status.commitIndex(), status.appliedIndex(), lines);
        var describer = new RejectionDescriber(names(status), view.tick());
        return new RaftStatusReport(
                state,
                timing(view, followsLab),
                log,
                describer.names(),
                status.membership().hashCode(),
                failures.getAsLong(),
                view.view().peers().stream()
                        .map(it -> new RaftStatusReport.PeerIndexes(hex(it.id()), it.next(), it.match()))
                        .toList(),
                view.view().syncing(),
                engine.arrivals(),
                view.view().confirmingRead(),
                view.view().rejections().stream().map(describer::describe).toList(),
                calls.latest());
    }

    /** Two logs that share an entry share all before it. */
    private static List<RaftEntry> after(LogPosition known, List<RaftEntry> tail) {
        int at = tail.stream().map(RaftEntry::position).toList().indexOf(known);
        return tail.subList(at + 1, tail.size());
    }

    private static RaftStatusReport.Timing timing(RaftConsensus.Inspection view, boolean followsLab) {
        var timer = view.view().timer();
        long tick = view.tick().toNanos();
        return new RaftStatusReport.Timing(
                view.toNextTick().toNanos() + Math.max(0, timer.left() - 1) * tick,
                timer.length() * tick,
                timer.election() * tick,
                followsLab,
                TimeSource.SYSTEM.nanos());
    }

    private Map<String, String> names(RaftStatus status) {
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

    private static RaftStatusReport.RaftRole reportedRole(RaftRole role) {
        return switch (role) {
            case FOLLOWER -> RaftStatusReport.RaftRole.FOLLOWER;
            case PRE_CANDIDATE -> RaftStatusReport.RaftRole.ASKING;
            case CANDIDATE -> RaftStatusReport.RaftRole.CANDIDATE;
            case LEADER -> RaftStatusReport.RaftRole.LEADER;
            case LEARNER -> RaftStatusReport.RaftRole.LEARNER;
        };
    }
}
