package turtlelab.node.mutation;

import java.util.List;

/** Mutations that affect clients, or members that wait for a snapshot. */
final class ServiceMutations {
    static final List<SourceMutation> ALL = List.of(
            new SourceMutation(
                    "the second of two consecutive snapshot offers fails",
                    "consensus/engine/SnapshotReceiver.java",
                    "next = offer; } else if (!current.installing())",
                    "begin(offer); } else if (!current.installing())",
                    MutationDetector.test(
                            "consensus.engine.SnapshotTransfersTest#ofTwoOffersInARowTheSecondIsInstalled")),
            new SourceMutation(
                    "a snapshot delays heartbeats on a slow link",
                    "consensus/engine/SendWindow.java",
                    "return inFlight + nextChunkBytes() <= window;",
                    "return inFlight + nextChunkBytes() <= maxWindow;",
                    MutationDetector.test("consensus.engine.SlowLinkTest#nothingIsSentTwiceAndHeartbeatsComeInTime")),
            new SourceMutation(
                    "large requests bypass the memory budget",
                    "listener/admission/RequestBudget.java",
                    "var granted = large.acquire(charge(bytes));",
                    "var granted = CompletableFuture.completedFuture(true);",
                    MutationDetector.test("stress.ManyRequestsTest#"
                            + "aRequestThatTimesOutWaitingGetsTheReason"
                            + "AndIsNotApplied")),
            new SourceMutation(
                    "direct memory exhaustion is not reported",
                    "listener/admission/OomReportingAllocator.java",
                    "onExhausted.accept(e); throw e;",
                    "throw e;",
                    MutationDetector.test(
                            "listener.admission.OomReportingAllocatorTest#directMemoryExhaustionIsReported")),
            new SourceMutation(
                    "two threads generate the same lease ID",
                    "lease/Lessor.java",
                    "synchronized (randomLock) {",
                    "synchronized (new Object()) {",
                    MutationDetector.test("lease.LessorTest#theRandomGeneratorIsUsedByOneThreadAtATime")),
            new SourceMutation(
                    "a sorted range counts discarded keys in its response size",
                    "state/mvcc/RangeSelector.java",
                    "kept.remove(); keptBytes -= worst.bytes();",
                    "kept.remove();",
                    MutationDetector.test(
                            "state.mvcc.RangeSelectorTest#aLimitedRangeOfManyKeysIsReturnedForEverySortTarget")),
            new SourceMutation(
                    "a deposed leader still renews leases",
                    "lease/PrimaryLessor.java",
                    "return replica.readIndex() .thenApply(",
                    "return CompletableFuture.completedFuture(new Outcome.ReadIndex(Optional.empty(),"
                            + " false)).thenApply(",
                    MutationDetector.test("lease.LessorTest#aLeaderWithoutAQuorumAcknowledgesNoKeepalive")),
            new SourceMutation(
                    "a watcher one revision behind counts as synced",
                    "watch/UnsyncedWatchers.java",
                    "if (watch.next > syncedTo)",
                    "if (watch.next >= syncedTo)",
                    MutationDetector.test(
                            "watch.WatchDispatcherTest#aWatchWithAFullQueueReceivesTheNewestRevisionLater")));

    private ServiceMutations() {}
}
