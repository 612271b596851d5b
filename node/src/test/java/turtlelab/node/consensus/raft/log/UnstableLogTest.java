package turtlelab.node.consensus.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;

final class UnstableLogTest {
    private static final HardState HARD = new HardState(1, MemberId.NONE, 0);

    private final LogWindow log = LogFixtures.of();
    private final UnstableLog disk = new UnstableLog(HARD, 0);

    @Test
    void entriesCountWhenTheirTaskIsDone() {
        write(1, 1);
        assertThat(disk.persisted()).isZero();
        disk.done(1);
        assertThat(disk.persisted()).isEqualTo(2);
    }

    @Test
    void aTaskDoesNotCountForEntriesThatWereReplacedMeanwhile() {
        write(1, 1, 1);
        log.truncateFrom(2);
        disk.truncateFrom(2);
        write(3, 3);
        disk.done(1);
        assertThat(disk.persisted()).isEqualTo(1);
        disk.done(2);
        assertThat(disk.persisted()).isEqualTo(3);
    }

    @Test
    void entriesThatComeBackAfterBeingReplacedCountOnlyWhenWrittenAgain() {
        write(2, 2);
        truncate(1);
        write(3, 3);
        truncate(1);
        write(2, 2);
        disk.done(1);
        assertThat(disk.persisted()).isZero();
        disk.done(2);
        assertThat(disk.persisted()).isZero();
        disk.done(3);
        assertThat(disk.persisted()).isEqualTo(2);
    }

    @Test
    void truncationLowersThePersistedIndex() {
        write(1, 1, 1);
        disk.done(1);
        truncate(3);
        assertThat(disk.persisted()).isEqualTo(2);
    }

    @Test
    void aCommitIndexAloneIsNotWorthASync() {
        assertThat(disk.take(log, new HardState(1, MemberId.NONE, 7))).isEmpty();
    }

    @Test
    void aNewTermOrVoteNeedsASync() {
        assertThat(disk.take(log, new HardState(2, MemberId.NONE, 0))).hasSize(1);
        assertThat(disk.take(log, new HardState(2, new MemberId(3), 0))).hasSize(1);
        assertThat(disk.take(log, new HardState(2, new MemberId(3), 0))).isEmpty();
    }

    @Test
    void aSnapshotCountsAsPersistedAndRestartsTheLogBeforeLaterEntries() {
        write(1, 1);
        var mark = new LogPosition(10, 4);
        log.restart(mark);
        disk.restart(mark);
        log.append(LogFixtures.entry(11, 4));
        var tasks = disk.take(log, HARD);
        assertThat(tasks).hasSize(2);
        assertThat(tasks.getFirst()).isInstanceOf(DiskTask.Restart.class);
        assertThat(disk.persisted()).isEqualTo(10);
        disk.done(1);
        assertThat(disk.persisted()).isEqualTo(10);
        disk.done(3);
        assertThat(disk.persisted()).isEqualTo(11);
    }

    private void write(long... terms) {
        for (var term : terms) {
            log.append(LogFixtures.entry(log.lastIndex() + 1, term));
        }
        disk.take(log, HARD);
    }

    private void truncate(long index) {
        log.truncateFrom(index);
        disk.truncateFrom(index);
    }
}
