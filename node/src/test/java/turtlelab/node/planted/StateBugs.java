package turtlelab.node.planted;

import static turtlelab.node.sim.check.Violation.Promise.EQUAL_STATE;
import static turtlelab.node.sim.check.Violation.Promise.NODE_STOPPED;

import java.util.List;

/**
 * Mutations that make a member's data diverge or prevent its restart.
 */
final class StateBugs {
    static final List<PlantedBug> ALL =
            List.of(
                    new PlantedBug(
                            "data are written before what they stand for",
                            "storage/Storage.java",
                            "note(mark); commitAsIs(); syncPins",
                            "commitAsIs(); note(mark); syncPins",
                            Judge.wholeMembers(NODE_STOPPED, EQUAL_STATE)),
                    new PlantedBug(
                            "a defragmentation writes data without what they stand for",
                            "storage/Storage.java",
                            "commit(mark); if (store.getFileStore() != null)",
                            "if (store.getFileStore() != null)",
                            Judge.wholeMembers(NODE_STOPPED)),
                    new PlantedBug(
                            "who joins a restored cluster gets the log instead of an image",
                            "consensus/engine/Recovery.java",
                            "|| applied.index() == 0",
                            "|| applied.index() >= 0",
                            Judge.test(
                                    "consensus.engine.RecoveryTest#whoeverLacksTheFirstEntry"
                                            + "CannotBeGivenItByAMemberWithState")),
                    new PlantedBug(
                            "a start reads the whole log into memory",
                            "consensus/log/NewestEntries.java",
                            "while (bytes > mostBytes &&",
                            "while (bytes > Long.MAX_VALUE - mostBytes &&",
                            Judge.test(
                                    "consensus.engine.ReplayTest"
                                        + "#whatTheStateLacksIsAppliedFromTheDiskInSmallBatches")),
                    new PlantedBug(
                            "a reader that is interrupted closes the state's file for everybody",
                            "storage/files/DiskFile.java",
                            "handle.readFully(into.array(), start, into.remaining());",
                            "handle.getChannel().read(into.duplicate());",
                            Judge.test(
                                    "storage.InterruptedReadersTest#threadsThatAreInterrupted"
                                            + "AllTheTimeReadWhileOthersReadAndCommit")),
                    new PlantedBug(
                            "two threads change the state at once",
                            "consensus/engine/ApplyWork.java",
                            "if (!busy.compareAndSet(false, true))",
                            "if (!busy.compareAndSet(busy.get(), true))",
                            Judge.test(
                                    "consensus.engine.ApplyWorkTest"
                                            + "#nobodyChangesTheStateWhileAnotherDoes")),
                    new PlantedBug(
                            "an orderly stop writes an entry that is half applied",
                            "replica/LocalReplica.java",
                            "halfApplied = !atRest;",
                            "halfApplied = false;",
                            Judge.test("replica.UpkeepTest#whatWasLeftHalfAppliedIsNotWritten")),
                    new PlantedBug(
                            "a member goes on after a failed sync of its state",
                            "replica/StateKeeper.java",
                            "fatal.failed(\"cannot sync the state file\", e);",
                            "",
                            Judge.test("replica.StateKeeperTest#aFailedSyncIsTheEndWhoeverAsked")),
                    new PlantedBug(
                            "numbers of proposals repeat after a restart",
                            "replica/LocalReplica.java",
                            "new AtomicLong(time.now().toEpochMilli() << 20)",
                            "new AtomicLong()",
                            Judge.test(
                                    "replica.LocalReplicaTest"
                                            + "#anEntryOfAnEarlierLifeAnswersNobody")));

    private StateBugs() {}
}
