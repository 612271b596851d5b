package turtlelab.node.state.kv;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.AnswerRoom;
import turtlelab.node.state.KvCounts;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.kv.index.KeyHistory;
import turtlelab.node.state.kv.index.KeyIndex;
import turtlelab.node.state.kv.index.Packed;

/**
 * A reader for one request's ranges and transaction compares. It limits the total size of the response. Not thread-safe.
 */
final class KvReader {
    /**
 * The response bytes per version besides its key and value.
 */
    static final int OVERHEAD = 64;

    private final KeyIndex index;
    private final Revisions revisions;
    private final AnswerRoom room;
    private final KvCounts.Tally tally;
    private long roomInAnswer;
    private boolean crowded;

    /**
 * 
 * @param answerBytes the limit on keys and values in the response; 0 if no client waits
 * @param room the budget shared with other responses
 */
    @SuppressWarnings("ReferenceEquality") // A sentinel means that no client waits.
    KvReader(Sources sources, long answerBytes, AnswerRoom room) {
        this.index = sources.index;
        this.revisions = sources.revisions;
        this.tally = sources.counts.tally();
        this.room = room;
        this.roomInAnswer = room.equals(AnswerRoom.NOBODY_WAITS) ? 0 : answerBytes;
    }

    /** What all readers of a store share. */
    record Sources(KeyIndex index, Revisions revisions, KvCounts counts) {}

    /**
 * Thrown when the response exceeds its limit.
 */
    static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooLarge() {
            super(null, null, false, false);
        }
    }

    /**
 * Whether data for the response should still be read.
 */
    boolean isAnswering() {
        return roomInAnswer > 0;
    }

    /**
 * The rejection, if the response did not fit.
 */
    Optional<Rejection> overflow() {
        if (roomInAnswer >= 0) {
            return Optional.empty();
        }
        return Optional.of(crowded ? Rejection.ANSWERS_CROWDED : Rejection.ANSWER_TOO_LARGE);
    }

    /**
 * Reserves space in the response; false if none is left.
 */
    boolean admits(KeyValue version) {
        if (roomInAnswer > 0) {
            var size = OVERHEAD + version.key().length() + version.value().length();
            crowded = size < roomInAnswer && !room.take(size);
            roomInAnswer = crowded || size == roomInAnswer ? -1 : roomInAnswer - size;
        }
        return roomInAnswer > 0;
    }

    /**
 * The readable revisions: the newest, and the oldest that is still complete.
 */
    record Moment(long revision, long compacted) {
        /**
 * The rejection of a read at a revision (0 or less for the newest).
 */
        Optional<Rejection> refusal(long asked) {
            if (asked > revision) {
                return Optional.of(Rejection.FUTURE_REVISION);
            }
            return asked > 0 && asked < compacted
                    ? Optional.of(Rejection.COMPACTED)
                    : Optional.empty();
        }
    }

    /**
 * Thrown when a compaction removed a version before the reader loaded it.
 */
    static final class Overtaken extends RuntimeException {
        private static final long serialVersionUID = 1;

        Overtaken() {
            super(null, null, false, false);
        }
    }

    /**
 * Reads a range whose revision is {@link Moment#refusal not rejected}.
 * @throws TooLarge if it does not fit into the response
 */
    KvResult.Ranged range(Operation.Range asked, Moment moment) {
        var options = asked.options();
        var revision = options.revision() > 0 ? options.revision() : moment.revision;
        if (options.countOnly()) {
            var count = new Matches(0);
            walk(asked.range(), revision, count);
            return new KvResult.Ranged(List.of(), count.total, false, moment.revision);
        }
        if (Selection.isNeededFor(options)) {
            return select(asked.range(), revision, options, moment);
        }
        var limit = options.limit() <= 0 ? Long.MAX_VALUE : options.limit();
        var matches = new Matches(Math.min(limit, roomInAnswer / OVERHEAD + 1));
        walk(asked.range(), revision, matches);
        var found = load(matches.places, options);
        return new KvResult.Ranged(
                found, matches.total, matches.total > found.size(), moment.revision);
    }

    private KvResult.Ranged select(
            KeyRange range, long revision, RangeOptions options, Moment moment) {
        var selection = new Selection(options, this::load, roomInAnswer);
        walk(range, revision, selection);
        if (!selection.mayFit()) {
            roomInAnswer = -1;
            throw new TooLarge();
        }
        return new KvResult.Ranged(
                load(selection.places(), options),
                selection.total(),
                selection.hasMore(),
                moment.revision);
    }

    KeyIndex index() {
        return index;
    }

    Revisions revisions() {
        return revisions;
    }

    KvCounts.Tally tally() {
        return tally;
    }

    /**
 * Whether all compares hold.
 */
    boolean holds(List<Compare> compares, Moment moment) {
        return compares.stream().allMatch(compare -> holds(compare, moment));
    }

    /** The key's version now; null when it does not exist. */
    @Nullable KeyValue current(Bytes key) {
        var history = index.get(key);
        return history == null || !history.isLive() ? null : load(history.newest(), true);
    }

    private boolean holds(Compare compare, Moment moment) {
        tally.range();
        var matches = new Matches(Long.MAX_VALUE);
        walk(compare.range(), moment.revision, matches);
        if (matches.places.isEmpty()) {
            return !(compare.operand() instanceof Compare.Operand.Value)
                    && holds(compare, Missing.KEY);
        }
        var withValue = compare.operand() instanceof Compare.Operand.Value;
        return matches.places.stream().allMatch(place -> holds(compare, load(place, withValue)));
    }

    private static boolean holds(Compare compare, KeyValue stored) {
        var order =
                switch (compare.operand()) {
                    case Compare.Operand.Version(var version) ->
                            Long.compare(stored.version(), version);
                    case Compare.Operand.CreateRevision(var revision) ->
                            Long.compare(stored.createRevision(), revision);
                    case Compare.Operand.ModRevision(var revision) ->
                            Long.compare(stored.modRevision(), revision);
                    case Compare.Operand.Value(var value) -> stored.value().compareTo(value);
                    case Compare.Operand.Lease(var lease) -> Long.compare(stored.lease(), lease);
                };
        return switch (compare.relation()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
        };
    }

    /**
 * A visitor of the live keys of a range, in key order.
 */
    interface Finds {
        void found(KeyHistory history, long place);
    }

    private void walk(KeyRange range, long revision, Finds finds) {
        if (range.isSingle()) {
            var history = index.get(range.key());
            if (history != null) {
                tell(history, revision, finds);
            }
            return;
        }
        for (var walk = index.in(range); walk.next(); ) {
            tell(walk.history(), revision, finds);
        }
    }

    private static void tell(KeyHistory history, long revision, Finds finds) {
        var place = history.at(revision);
        if (place != KeyHistory.NONE && !Packed.isDeletion(place)) {
            finds.found(history, place);
        }
    }

    private KeyValue load(long place, boolean withValue) {
        var version = revisions.load(place, withValue);
        if (version == null) {
            throw new Overtaken();
        }
        return version;
    }

    private List<KeyValue> load(List<Long> places, RangeOptions options) {
        var found = new ArrayList<KeyValue>(places.size());
        for (var place : places) {
            var version = load(place, !options.keysOnly());
            if (!admits(version)) {
                throw new TooLarge();
            }
            found.add(version);
        }
        return found;
    }

    /**
 * The result of a scan: the number of live keys, and the positions of the first ones.
 */
    private static final class Matches implements Finds {
        private final long limit;
        private final List<Long> places = new ArrayList<>();
        private long total;

        Matches(long limit) {
            this.limit = limit;
        }

        @Override
        public void found(KeyHistory history, long place) {
            if (total++ < limit) {
                places.add(place);
            }
        }
    }

    /**
 * What a compare sees for a missing key.
 */
    private static final class Missing {
        static final KeyValue KEY = new KeyValue(Bytes.EMPTY, Bytes.EMPTY, 0, 0, 0, 0);
    }
}
