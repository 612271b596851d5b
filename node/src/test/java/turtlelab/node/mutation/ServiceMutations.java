package turtlelab.node.mutation;

import java.util.List;

/** Mutations that affect clients, or members that wait for a snapshot. */
final class ServiceMutations {
    static final List<SourceMutation> ALL =
            List.of(
                    new SourceMutation(
                            "of two images offered in a row the second fails",
                            "consensus/engine/SnapshotReceiver.java",
                            "next = offer; } else if (!current.installing())",
                            "begin(offer); } else if (!current.installing())",
                            MutationDetector.test(
                                    "consensus.engine.SnapshotTransfersTest#"
                                            + "ofTwoOffersInARowTheSecondIsInstalled")),
                    new SourceMutation(
                            "heartbeats wait behind an image on a slow link",
                            "consensus/engine/OutgoingSnapshot.java",
                            "return inFlight + nextChunkBytes() <= window;",
                            "return inFlight + nextChunkBytes() <= maxWindow;",
                            MutationDetector.test(
                                    "consensus.engine.SlowLinkTest#"
                                            + "nothingIsSentTwiceAndHeartbeatsComeInTime")),
                    new SourceMutation(
                            "large requests are read without waiting for room",
                            "listener/admission/RequestBudget.java",
                            "var granted = large.acquire(charge(bytes));",
                            "var granted = CompletableFuture.completedFuture(true);",
                            MutationDetector.test(
                                    "stress.ManyRequestsTest#"
                                            + "aRequestThatTimesOutWaitingGetsTheReason"
                                            + "AndIsNotApplied")),
                    new SourceMutation(
                            "a node without memory for its sockets limps on",
                            "listener/admission/OomReportingAllocator.java",
                            "onExhausted.accept(e); throw e;",
                            "throw e;",
                            MutationDetector.test(
                                    "listener.admission.OomReportingAllocatorTest#"
                                            + "directMemoryExhaustionIsReported")),
                    new SourceMutation(
                            "two threads draw the same id for a lease",
                            "lease/Lessor.java",
                            "synchronized (randomLock) {",
                            "synchronized (new Object()) {",
                            MutationDetector.test(
                                    "lease.LessorTest#"
                                            + "theRandomGeneratorIsUsedByOneThreadAtATime")),
                    new SourceMutation(
                            "what a sorted range only looked at counts as given",
                            "state/mvcc/RangeSelector.java",
                            "kept.remove(); keptBytes -= worst.bytes();",
                            "kept.remove();",
                            MutationDetector.test(
                                    "state.mvcc.RangeSelectorTest#"
                                        + "aLimitedRangeOfManyKeysIsReturnedForEverySortTarget")),
                    new SourceMutation(
                            "a deposed leader still promises lease time",
                            "lease/LeaderTermLeases.java",
                            "return time.nanos() - confirmedAt < span.toNanos();",
                            "return confirmedAt - time.nanos() < span.toNanos();",
                            MutationDetector.test(
                                    "lease.LessorTest#"
                                            + "aLeaderWithoutAQuorumAcknowledgesNoKeepalive")),
                    new SourceMutation(
                            "a new leader promises lease time before it is confirmed",
                            "lease/LeaderTermLeases.java",
                            "this.confirmedAt = time.nanos() - window.toNanos();",
                            "this.confirmedAt = time.nanos();",
                            MutationDetector.test(
                                    "lease.LessorTest#"
                                            + "aNewLeaderAcknowledgesNoKeepaliveBeforeA"
                                            + "QuorumConfirmsIt")),
                    new SourceMutation(
                            "a watch that lacks one revision counts as up to date",
                            "watch/UnsyncedWatchers.java",
                            "if (watch.next > syncedTo)",
                            "if (watch.next >= syncedTo)",
                            MutationDetector.test(
                                    "watch.WatchDispatcherTest#"
                                        + "aWatchWithAFullQueueReceivesTheNewestRevisionLater")));

    private ServiceMutations() {}
}
