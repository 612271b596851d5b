package turtlelab.node.sim.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.wal.LogStore;
import turtlelab.node.sim.check.FaultCoverage.Fact;
import turtlelab.node.sim.check.InvariantViolation.Invariant;

/** A log store wrapper that checks log matching on writes, and that synced data is recovered. */
public final class CheckedLogStore implements LogStore {
    private final LogStore log;
    private final LogModel logModel;
    private final Recovered recovered;

    public CheckedLogStore(LogStore log, LogModel logModel) throws IOException {
        this.log = log;
        this.logModel = logModel;
        this.recovered = log.recovered();
        logModel.checkRecovered(logModel.whole(log, recovered));
    }

    @Override
    public Recovered recovered() {
        return recovered;
    }

    @Override
    public void replay(long from, Consumer<RaftEntry> reader) throws IOException {
        log.replay(from, entry -> {
            logModel.coverage.count(Fact.ENTRIES_READ_AGAIN);
            reader.accept(entry);
        });
    }

    @Override
    public void append(@Nullable HardState hardState, List<RaftEntry> entries) throws IOException {
        logModel.write(hardState, entries);
        log.append(hardState, entries);
    }

    @Override
    public List<RaftEntry> read(EntryRange range) throws IOException {
        var entries = log.read(range);
        logModel.coverage.count(Fact.ENTRIES_BACKFILLED, entries.size());
        return entries;
    }

    @Override
    public void sync() throws IOException {
        log.sync();
        logModel.synced();
    }

    @Override
    public void release(long upToIndex) throws IOException {
        log.release(upToIndex);
    }

    @Override
    public void restart(LogPosition position, HardState hardState) throws IOException {
        logModel.restart(position, hardState);
        log.restart(position, hardState);
        logModel.synced();
    }

    @Override
    public void close() throws IOException {
        log.close();
    }

    /** The simulator's model of one node's log; it outlives crashes. */
    public static final class LogModel {
        private final MemberId node;
        private final ClusterModel model;
        private final FaultCoverage coverage;
        private final TermLog terms = new TermLog();
        private HardState newest = HardState.INITIAL;
        private HardState synced = HardState.INITIAL;
        private long untouched;

        public LogModel(MemberId node, ClusterModel model, FaultCoverage coverage) {
            this.node = node;
            this.model = model;
            this.coverage = coverage;
        }

        public TermLog terms() {
            return terms;
        }

        /** Checks a message that the node sends in its own term. */
        public void checkSent(RaftMessage message) {
            var asksForLater = message instanceof RaftMessage.PreVoteRequest
                    || (message instanceof RaftMessage.PreVoteResponse vote && vote.granted());
            if (!asksForLater && message.term() > synced.term()) {
                throw new InvariantViolation(
                        Invariant.TERM_DURABLE,
                        "%s says %s, but has only term %d on disk",
                        node,
                        message,
                        synced.term());
            }
        }

        private void write(@Nullable HardState hardState, List<RaftEntry> entries) {
            for (var entry : entries) {
                model.logged(node, entry, terms.termAt(entry.index() - 1));
                untouched = Math.min(untouched, entry.index() - 1);
                if (terms.put(entry) > 0) {
                    coverage.count(Fact.SUFFIXES_CUT);
                }
            }
            if (hardState != null) {
                remember(hardState);
            }
        }

        private void restart(LogPosition position, HardState hardState) {
            terms.restart(position);
            untouched = position.index();
            remember(hardState);
            coverage.count(Fact.LOGS_RESTARTED);
        }

        private void remember(HardState next) {
            if (next.term() < newest.term() || next.commit() < newest.commit()) {
                throw new InvariantViolation(Invariant.VOTE_REMEMBERED, "%s goes from %s to %s", node, newest, next);
            }
            checkVote(newest, next);
            newest = next;
        }

        private void synced() {
            synced = newest;
            untouched = terms.last();
        }

        /** All entries on disk, although recovery loads only the newest. */
        private Recovered whole(LogStore log, Recovered newest) throws IOException {
            var entries = new ArrayList<RaftEntry>();
            log.replay(1, entries::add);
            if (entries.isEmpty()) {
                return newest;
            }
            var before = entries.getFirst().index() - 1;
            var start = terms.termAt(before) < 0
                    ? entries.removeFirst().position()
                    : new LogPosition(before, terms.termAt(before));
            entries.addAll(newest.entries());
            return new Recovered(newest.hardState(), start, entries);
        }

        /** Everything synced must be there; what was only written may be, in part. */
        private void checkRecovered(Recovered found) {
            if (found.hardState().term() < synced.term()) {
                throw new InvariantViolation(
                        Invariant.VOTE_REMEMBERED, "%s forgot %s for %s", node, synced, found.hardState());
            }
            checkVote(synced, found.hardState());
            var last = found.last().index();
            for (long i = untouched; i > Math.max(terms.start(), found.start().index()); i--) {
                var at = (int) (i - found.start().index() - 1);
                if (i > last || found.entries().get(at).term() != terms.termAt(i)) {
                    throw new InvariantViolation(
                            Invariant.LOG_DURABLE, "%s forgot the entry at %d; last is %d", node, i, last);
                }
            }
            take(found);
        }

        private void take(Recovered found) {
            terms.restart(found.start());
            for (var entry : found.entries()) {
                model.logged(node, entry, terms.termAt(entry.index() - 1));
                terms.put(entry);
            }
            newest = found.hardState();
            synced();
        }

        private void checkVote(HardState before, HardState after) {
            if (after.term() == before.term()
                    && !before.vote().isNone()
                    && !after.vote().equals(before.vote())) {
                throw new InvariantViolation(
                        Invariant.VOTE_REMEMBERED,
                        "%s voted for %s in term %d, now for %s",
                        node,
                        before.vote(),
                        before.term(),
                        after.vote());
            }
        }
    }
}
