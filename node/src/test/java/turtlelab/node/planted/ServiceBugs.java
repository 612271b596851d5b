package turtlelab.node.planted;

import java.util.List;

/**
 * Mutations that affect clients, or members that wait for a snapshot.
 */
final class ServiceBugs {
    static final List<PlantedBug> ALL =
            List.of(
                    new PlantedBug(
                            "of two images offered in a row the second fails",
                            "consensus/engine/SnapshotArrival.java",
                            "next = offer; } else if (!current.installing())",
                            "begin(offer); } else if (!current.installing())",
                            Judge.test(
                                    "consensus.engine.SnapshotTrafficTest"
                                            + "#ofTwoOffersInARowTheSecondIsInstalled")),
                    new PlantedBug(
                            "heartbeats wait behind an image on a slow link",
                            "consensus/engine/SnapshotSending.java",
                            "return underWay + pieceBytes() <= window;",
                            "return underWay + pieceBytes() <= most;",
                            Judge.test(
                                    "consensus.engine.SlowLinkTest"
                                            + "#nothingIsSentTwiceAndHeartbeatsComeInTime")),
                    new PlantedBug(
                            "large requests are read without waiting for room",
                            "front/room/RequestRoom.java",
                            "var come = large.await(charge(bytes));",
                            "var come = CompletableFuture.completedFuture(true);",
                            Judge.test(
                                    "pressure.ManyRequestsTest"
                                            + "#whoHasWaitedInVainIsToldWhyAndNothingWasDone")),
                    new PlantedBug(
                            "a node without memory for its sockets limps on",
                            "front/room/WatchedBuffers.java",
                            "end.accept(e); throw e;",
                            "throw e;",
                            Judge.test(
                                    "front.room.WatchedBuffersTest"
                                            + "#thatThereIsNoMoreIsToldToWhoCanEndTheNode")),
                    new PlantedBug(
                            "two threads draw the same id for a lease",
                            "lease/Lessor.java",
                            "synchronized (drawing) {",
                            "synchronized (new Object()) {",
                            Judge.test(
                                    "lease.LessorTest"
                                            + "#theSourceOfChanceIsAskedByOneThreadAtATime")),
                    new PlantedBug(
                            "what a sorted range only looked at counts as given",
                            "state/kv/Selection.java",
                            "kept.remove(); keptBytes -= worst.bytes();",
                            "kept.remove();",
                            Judge.test(
                                    "state.kv.SelectionTest"
                                            + "#aFewOfManyAreGivenWhateverTheyAreSortedBy")),
                    new PlantedBug(
                            "a deposed leader still promises lease time",
                            "lease/Reign.java",
                            "return time.nanos() - confirmedAt < span.toNanos();",
                            "return confirmedAt - time.nanos() < span.toNanos();",
                            Judge.test(
                                    "lease.LessorTest"
                                            + "#aLeaderThatNoQuorumConfirmsAnyMorePromisesNoTime")),
                    new PlantedBug(
                            "a new leader promises lease time before it is confirmed",
                            "lease/Reign.java",
                            "this.confirmedAt = time.nanos() - trust.toNanos();",
                            "this.confirmedAt = time.nanos();",
                            Judge.test(
                                    "lease.LessorTest"
                                        + "#aNewLeaderPromisesNoTimeBeforeAQuorumHasConfirmedIt")),
                    new PlantedBug(
                            "a watch that lacks one revision counts as up to date",
                            "watch/CatchUp.java",
                            "if (watch.next > told)",
                            "if (watch.next >= told)",
                            Judge.test(
                                    "watch.WatchDeskTest"
                                        + "#aWatchWithoutRoomForTheNewestRevisionIsToldItLater")));

    private ServiceBugs() {}
}
