package turtlelab.node.mutation;

import static turtlelab.node.sim.check.InvariantViolation.Invariant.EQUAL_STATE;
import static turtlelab.node.sim.check.InvariantViolation.Invariant.NODE_STOPPED;

import java.util.List;

/** Mutations that make a member's data diverge or prevent its restart. */
final class StateMutations {
    static final List<SourceMutation> ALL = List.of(
            new SourceMutation(
                    "data is committed before its applied index",
                    "storage/Storage.java",
                    "putMetadata(metadata); commitAsIs(); syncPins",
                    "commitAsIs(); putMetadata(metadata); syncPins",
                    MutationDetector.wholeMembers(NODE_STOPPED, EQUAL_STATE)),
            new SourceMutation(
                    "defragmentation writes data without its applied index",
                    "storage/Storage.java",
                    "commit(metadata); if (store.getFileStore() != null)",
                    "if (store.getFileStore() != null)",
                    MutationDetector.wholeMembers(NODE_STOPPED)),
            new SourceMutation(
                    "a new member of a restored cluster gets no snapshot",
                    "consensus/engine/RaftRecovery.java",
                    "|| applied.index() == 0",
                    "|| applied.index() >= 0",
                    MutationDetector.test("consensus.engine.RaftRecoveryTest#aMemberWithStateNeverSendsTheFirstEntry")),
            new SourceMutation(
                    "startup reads the whole WAL into memory",
                    "consensus/wal/NewestEntries.java",
                    "while (bytes > maxBytes &&",
                    "while (bytes > Long.MAX_VALUE - maxBytes &&",
                    MutationDetector.test(
                            "consensus.engine.LogReplayTest#whatTheStateLacksIsAppliedFromTheDiskInSmallBatches")),
            new SourceMutation(
                    "an interrupted reader closes the shared state file",
                    "storage/files/DiskFile.java",
                    "handle.readFully(into.array(), start, into.remaining());",
                    "handle.getChannel().read(into.duplicate());",
                    MutationDetector.test("storage.InterruptedReadersTest#"
                            + "threadsThatAreInterruptedAllThe"
                            + "TimeReadWhileOthersReadAndCommit")),
            new SourceMutation(
                    "two threads change the state at once",
                    "consensus/engine/ApplyWorker.java",
                    "if (!busy.compareAndSet(false, true))",
                    "if (!busy.compareAndSet(busy.get(), true))",
                    MutationDetector.test("consensus.engine.ApplyWorkerTest#aConcurrentApplyIsRejected")),
            new SourceMutation(
                    "a graceful shutdown persists a partly applied entry",
                    "replica/LocalReplica.java",
                    "halfApplied = !atRest;",
                    "halfApplied = false;",
                    MutationDetector.test("replica.ReplicaMaintenanceTest#whatWasLeftHalfAppliedIsNotWritten")),
            new SourceMutation(
                    "a member ignores a failed sync of its state file",
                    "replica/CommitScheduler.java",
                    "fatal.failed(\"cannot sync the state file\", e);",
                    "",
                    MutationDetector.test("replica.CommitSchedulerTest#aFailedSyncIsFatalForAnyCaller")),
            new SourceMutation(
                    "a read-only transaction skips ReadIndex",
                    "grpc/KvCalls.java",
                    "TxnRequestChecks.isSerializable(request),",
                    "true,",
                    MutationDetector.test("app.robustness.IsolatedReadsIT#aMemberThatIsCutOffServesOnlyLocalReads")),
            new SourceMutation(
                    "proposal IDs repeat after a restart",
                    "replica/Proposer.java",
                    "new AtomicLong(time.now().toEpochMilli() << 20)",
                    "new AtomicLong()",
                    MutationDetector.test("replica.LocalReplicaTest#anEntryFromBeforeARestartCompletesNoProposal")));

    private StateMutations() {}
}
