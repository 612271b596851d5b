package turtlelab.common.membership.auto;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import turtlelab.common.client.ProbedHealth.State;

/** Tests of the reconciler's decisions, case by case. */
class ReconcilerTest {
    @Nested
    class Growing {
        @Test
        void oneMemberNominatesOneVolunteerAndNotTwo() {
            var builder = new ReconcileFixture().size(3).members("h1").offers("h1", "h2", "h3");
            assertThat(builder.step()).isEqualTo("nominate h2");
            assertThat(builder.decide().why()).isEqualTo("1 of 3 members; h2 is next");
            assertThat(builder.decide().calculation()).contains("A learner does not vote, so the quorum is unchanged.");
        }

        /** Raising the size by two adds two: the reconciler is level-triggered. */
        @Test
        void itGoesOnUntilTheNumberIsRight() {
            var builder = new ReconcileFixture().size(5).members("h1", "h2", "h3");
            builder.offers("h1", "h2", "h3", "h4", "h5");
            assertThat(builder.step()).isEqualTo("nominate h4");
            assertThat(builder.members("h4").step()).isEqualTo("nominate h5");
            assertThat(builder.members("h5").step()).isEqualTo("nothing");
        }

        @Test
        void aFourthHostWaitsAsAVolunteerWhileThreeAreWanted() {
            var builder = new ReconcileFixture().size(3).members("h1", "h2", "h3");
            var decision = builder.offers("h1", "h2", "h3", "h4").decide();
            assertThat(decision.step()).isEqualTo(new ReconcileStep.Settled());
            assertThat(decision.why()).isEqualTo("the target size is reached");
        }

        @Test
        void withoutAFreeVolunteerItNamesThePenalisedHosts() {
            var builder = new ReconcileFixture().size(3).members("h1").offers("h1", "h2");
            var decision = builder.key(AutoClusterKeys.PENALTY + "h2", "1").decide();
            assertThat(decision.step()).isEqualTo(new ReconcileStep.Settled());
            assertThat(decision.why()).isEqualTo("1 of 3 members; no volunteer is free (in backoff: h2)");
        }

        @Test
        void aRevokedVolunteerIsNotNominated() {
            var builder = new ReconcileFixture().size(3).members("h1").offers("h1", "h2", "h3");
            assertThat(builder.key(AutoClusterKeys.REVOKED + "h2", "").step()).isEqualTo("nominate h3");
        }
    }

    @Nested
    class APendingMember {
        private final ReconcileFixture builder =
                new ReconcileFixture().size(3).members("h1").offers("h1", "h2", "h3");

        private ReconcileFixture starting() {
            return builder.nominated("h2").key(AutoClusterKeys.START + "h2", "1");
        }

        @Test
        void isWaitedForWhileItsStartLeaseRuns() {
            var decision = starting().learner("h2", false, false).decide();
            assertThat(decision.step()).isEqualTo(new ReconcileStep.Hold());
            assertThat(decision.why()).isEqualTo("waiting for h2 to start and catch up");
        }

        @Test
        void isPromotedWhenItHasCaughtUp() {
            assertThat(starting().learner("h2", true, true).step()).isEqualTo("promote h2");
        }

        @Test
        void isWaitedForWhileItLags() {
            assertThat(starting().learner("h2", true, false).step()).isEqualTo("hold");
        }

        @Test
        void isWithdrawnAndPenalisedWhenItDoesNotStartInTime() {
            var decision = builder.nominated("h2").learner("h2", false, false).decide();
            assertThat(DecisionLogEntry.describe(decision.step())).isEqualTo("withdraw h2");
            assertThat(decision.why()).isEqualTo("h2 was nominated but not promoted in time");
            assertThat(((ReconcileStep.Remove) decision.step()).cause().isFailure())
                    .isTrue();
        }

        @Test
        void isWithdrawnAtOnceWhenItsHostIsGone() {
            var builder = new ReconcileFixture().size(3).members("h1").offers("h1", "h3");
            builder.nominated("h2").key(AutoClusterKeys.START + "h2", "1").learner("h2", true, true);
            assertThat(builder.decide().why()).isEqualTo("h2 has deregistered");
            assertThat(builder.step()).isEqualTo("withdraw h2");
        }

        @Test
        void addedManuallyIsLeftToTheOperator() {
            var decision = new ReconcileFixture().size(3).members("h1").offers("h1", "h2");
            assertThat(decision.learner("h9", false, false).decide().why())
                    .contains("was added manually")
                    .contains("promote or remove it");
        }

        @Test
        void isNotPromotedIfThatRisksTheQuorum() {
            var crowded = new ReconcileFixture().size(5).members("h1", "h2").silent("h3", State.DEAD);
            crowded.silent("h4", State.DEAD).offers("h1", "h2", "h3", "h4", "h5");
            crowded.nominated("h5").key(AutoClusterKeys.START + "h5", "1").learner("h5", true, true);
            assertThat(crowded.step()).isEqualTo("hold");
            assertThat(crowded.decide().why()).contains("the quorum is lost");
        }
    }

    @Nested
    class Leaving {
        @Test
        void aDeadMemberWithoutAHostIsRemoved() {
            var builder = new ReconcileFixture().size(3).members("h1", "h2").silent("h3", State.DEAD);
            var decision = builder.offers("h1", "h2", "h4").decide();
            assertThat(DecisionLogEntry.describe(decision.step())).isEqualTo("remove dead h3");
            assertThat(decision.calculation()).contains("Without a member that is down");
        }

        @Test
        void aSilentOneIsWaitedForUntilItCountsAsDead() {
            var builder = new ReconcileFixture().size(3).members("h1", "h2").silent("h3", State.UNKNOWN);
            assertThat(builder.offers("h1", "h2", "h4").decide().why())
                    .isEqualTo("h3 has deregistered and is unresponsive: dead after 10 s");
        }

        /** A process that still volunteers is not gone, whatever its server does. */
        @Test
        void aSilentMemberWhoseHostStillVolunteersStays() {
            var builder = new ReconcileFixture().size(3).members("h1", "h2").silent("h3", State.DEAD);
            assertThat(builder.offers("h1", "h2", "h3", "h4").step()).isEqualTo("nothing");
        }

        @Test
        void aHostThatNoLongerVolunteersIsRemoved() {
            var builder =
                    new ReconcileFixture().size(3).members("h1", "h2", "h3").offers("h1", "h2", "h4");
            assertThat(builder.step()).isEqualTo("let go h3");
        }

        /** A new leader does not yet know which members are down. */
        @Test
        void aNewLeaderWaitsBeforeRemoving() {
            var builder =
                    new ReconcileFixture().size(3).members("h1", "h2", "h3").offers("h1", "h2", "h4");
            assertThat(builder.stableFor(Duration.ofMillis(400)).decide().why())
                    .isEqualTo("h3 has deregistered; waiting to confirm the others are healthy");
        }

        @Test
        void deadMembersAreRemovedBeforeLeavingOnes() {
            var builder = new ReconcileFixture().size(5).members("h1", "h2", "h3", "h4");
            builder.silent("h5", State.DEAD).offers("h1", "h3", "h4");
            assertThat(builder.step()).isEqualTo("remove dead h5");
        }

        @Test
        void aLeavingLeaderTransfersToTheFirstRemainingHost() {
            var builder =
                    new ReconcileFixture().size(3).members("h1", "h2", "h3").offers("h3", "h4");
            assertThat(builder.step()).isEqualTo("hand over to h3");
            var all = new ReconcileFixture().size(3).members("h1", "h2", "h3").offers("h2", "h3");
            assertThat(all.step()).isEqualTo("hand over to h2");
        }

        @Test
        void theLastMemberStays() {
            var builder = new ReconcileFixture().size(3).members("h1");
            assertThat(builder.decide().why()).isEqualTo("h1 has deregistered, but it is the last member");
        }

        @Test
        void aMemberNeededForQuorumStays() {
            var builder = new ReconcileFixture().size(3).members("h1", "h2").silent("h3", State.DEAD);
            var decision = builder.offers("h1", "h3").decide();
            assertThat(decision.step()).isEqualTo(new ReconcileStep.Hold());
            assertThat(decision.why()).startsWith("h2 has deregistered, but the quorum guard refuses");
        }

        @Test
        void aMemberThatNobodyNominatedIsLeftAlone() {
            var builder = new ReconcileFixture().size(3).members("h1", "h2").offers("h1", "h2");
            builder.member("h3", ObservedMember.Role.FOLLOWER, State.ALIVE);
            assertThat(builder.step()).isEqualTo("nothing");
        }
    }

    @Nested
    class Shrinking {
        private ReconcileFixture five() {
            return new ReconcileFixture()
                    .size(3)
                    .members("h1", "h2", "h3", "h4", "h5")
                    .offers("h1", "h2", "h3", "h4", "h5");
        }

        @Test
        void aFollowerIsRemoved() {
            assertThat(five().step()).isEqualTo("un-nominate h5");
            assertThat(five().decide().why()).isEqualTo("5 members, 3 wanted; h5 is removed");
        }

        @Test
        void theLeaderIsNeverAmongThem() {
            var builder = new ReconcileFixture().size(1).members("h5", "h2").offers("h2", "h5");
            assertThat(builder.step()).isEqualTo("un-nominate h2");
        }

        @Test
        void itWaitsUntilTheLastChangeHasSettled() {
            var decision = five().stableFor(Duration.ofSeconds(4)).decide();
            assertThat(decision.step()).isEqualTo(new ReconcileStep.Hold());
            assertThat(decision.why()).endsWith("waiting until nothing has changed for 10 s");
        }

        @Test
        void noHealthyMemberIsRemovedWhileAnotherIsDown() {
            var builder =
                    new ReconcileFixture().size(3).members("h1", "h2", "h3").silent("h4", State.DEAD);
            builder.offers("h1", "h2", "h3", "h4");
            assertThat(builder.decide().why()).contains("while another is down");
        }

        @Test
        void itNeverShrinksBelowTheMinimum() {
            var policy = new ReconcilePolicy(
                    MemberChooser.OLDEST,
                    3,
                    Duration.ZERO,
                    Duration.ZERO,
                    Duration.ofSeconds(30),
                    Duration.ofSeconds(10));
            var builder =
                    new ReconcileFixture().size(1).members("h1", "h2", "h3").offers("h1", "h2", "h3");
            assertThat(builder.policy(policy).decide().why()).isEqualTo("the minimum size is reached");
        }
    }

    @Test
    void whilePausedNothingIsDone() {
        var builder = new ReconcileFixture().size(3).members("h1").offers("h1", "h2");
        var decision = builder.key(AutoClusterKeys.PAUSED, "workshop break").decide();
        assertThat(decision.step()).isEqualTo(new ReconcileStep.Hold());
        assertThat(decision.why()).isEqualTo("paused: workshop break");
    }

    /** The first member is about to write the size; until then the default would be a guess. */
    @Test
    void withoutASizeNothingIsDone() {
        assertThat(new ReconcileFixture()
                        .members("h1")
                        .offers("h1", "h2")
                        .decide()
                        .why())
                .isEqualTo("no target size is set");
    }

    @Test
    void withoutAQuorumNothingIsDone() {
        var builder = new ReconcileFixture()
                .size(3)
                .members("h1")
                .silent("h2", State.DEAD)
                .offers("h1", "h3");
        assertThat(builder.decide().why()).contains("the quorum is lost");
    }

    @Test
    void aSizeThatWasAskedForIsNotedFirst() {
        var builder = new ReconcileFixture()
                .size(3)
                .key(AutoClusterKeys.SIZE_2016, "5")
                .members("h1")
                .offers("h1");
        assertThat(builder.step()).isEqualTo("size 5");
    }

    @Test
    void aNominationWithoutAMemberIsForgotten() {
        var builder =
                new ReconcileFixture().size(1).members("h1").offers("h1", "h2").nominated("h2");
        assertThat(builder.step()).isEqualTo("forget h2");
    }

    /**
     * The leader died between writing the keys and adding the member; the next one completes it.
     */
    @Test
    void aNominationThatIsStillStartingIsCarriedThrough() {
        var builder =
                new ReconcileFixture().size(3).members("h1").offers("h1", "h2").nominated("h2");
        assertThat(builder.key(AutoClusterKeys.START + "h2", "4").step()).isEqualTo("nominate h2");
    }
}
