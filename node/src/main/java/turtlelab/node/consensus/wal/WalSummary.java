package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.util.Optional;
import turtlelab.node.consensus.LogPosition;

/**
 * What a start would find in a WAL.
 *
 * @param before the index before the first entry on disk
 * @param cutSegment the newest segment, if its file is shorter than it was created and may have had
 *     more records
 */
public record WalSummary(long before, LogPosition last, Optional<String> cutSegment) {

    /**
     * Verifies a log without changing it; empty if it has no segment.
     *
     * @throws WalCorruptedException if synced data is damaged
     */
    public static Optional<WalSummary> inspect(LogDirectory directory) throws IOException {
        return Optional.ofNullable(WalRecovery.read(directory, WalRules.STRICT, 0))
                .map(WalSummary::of);
    }

    private static WalSummary of(WalRecovery.Result log) {
        var newest = log.last();
        boolean isWhole = newest.size() >= Wal.SEGMENT_BYTES
                || (newest.size() == Wal.FIRST_SEGMENT_BYTES && newest.name().number() == 0);
        boolean endsInZeros = !log.torn() && newest.tail().offset() + WalFrame.HEADER <= newest.size();
        return new WalSummary(
                log.segments().getFirst().before(),
                log.recovered().last(),
                isWhole || endsInZeros
                        ? Optional.empty()
                        : Optional.of(newest.name().file()));
    }
}
