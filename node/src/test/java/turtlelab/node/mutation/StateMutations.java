package turtlelab.node.mutation;

import static turtlelab.node.sim.check.InvariantViolation.Invariant.EQUAL_STATE;
import static turtlelab.node.sim.check.InvariantViolation.Invariant.NODE_STOPPED;

import java.util.List;

/** Mutations that make a member's data diverge or prevent its restart. */
final class StateMutations {
    static final List<SourceMutation> ALL =
            List.of(
                    new SourceMutation(
                            "data are written before what they stand for",
                            "storage/Storage.java",
                            "putMetadata(metadata); commitAsIs(); syncPins",
                            "commitAsIs(); putMetadata(metadata); syncPins",
                            MutationDetector.wholeMembers(NODE_STOPPED, EQUAL_STATE)),
                    new SourceMutation(
                            "a defragmentation writes data without what they stand for",
                            "storage/Storage.java",
                            "commit(metadata); if (store.getFileStore() != null)",
                            "if (store.getFileStore() != null)",
                            MutationDetector.wholeMembers(NODE_STOPPED)),
                    new SourceMutation(
                            "who joins a restored cluster gets the log instead of an image",
                            "consensus/engine/RaftRecovery.java",
                            "|| applied.index() == 0",
                            "|| applied.index() >= 0",
                            MutationDetector.test(
                                    "consensus.engine.RaftRecoveryTest#"
                                            + "aMemberWithStateNeverSendsTheFirstEntry")),
                    new SourceMutation(
                            "a start reads the whole log into memory",
                            "consensus/wal/NewestEntries.java",
                            "while (bytes > maxBytes &&",
                            "while (bytes > Long.MAX_VALUE - maxBytes &&",
                            MutationDetector.test(
                                    "consensus.engine.LogReplayTest#"
                                        + "whatTheStateLacksIsAppliedFromTheDiskInSmallBatches")),
                    new SourceMutation(
                            "a reader that is interrupted closes the state's file for everybody",
                            "storage/files/DiskFile.java",
                            "handle.readFully(into.array(), start, into.remaining());",
                            "handle.getChannel().read(into.duplicate());",
                            MutationDetector.test(
                                    "storage.InterruptedReadersTest#"
                                            + "threadsThatAreInterruptedAllThe"
                                            + "TimeReadWhileOthersReadAndCommit")),
                    new SourceMutation(
                            "two threads change the state at once",
                            "consensus/engine/ApplyWorker.java",
                            "if (!busy.compareAndSet(false, true))",
                            "if (!busy.compareAndSet(busy.get(), true))",
                            MutationDetector.test(
                                    "consensus.engine.ApplyWorkerTest#"
                                            + "aConcurrentApplyIsRejected")),
                    new SourceMutation(
                            "an orderly stop writes an entry that is half applied",
                            "replica/LocalReplica.java",
                            "halfApplied = !atRest;",
                            "halfApplied = false;",
                            MutationDetector.test(
                                    "replica.ReplicaMaintenanceTest#"
                                            + "whatWasLeftHalfAppliedIsNotWritten")),
                    new SourceMutation(
                            "a member goes on after a failed sync of its state",
                            "replica/CommitScheduler.java",
                            "fatal.failed(\"cannot sync the state file\", e);",
                            "",
                            MutationDetector.test(
                                    "replica.CommitSchedulerTest#"
                                            + "aFailedSyncIsFatalForAnyCaller")),
                    new SourceMutation(
                            "numbers of proposals repeat after a restart",
                            "replica/Proposer.java",
                            "new AtomicLong(time.now().toEpochMilli() << 20)",
                            "new AtomicLong()",
                            MutationDetector.test(
                                    "replica.LocalReplicaTest#"
                                            + "anEntryFromBeforeARestartCompletesNoProposal")));

    private StateMutations() {}
}
