package turtlelab.classroom.lesson.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.fixture.FakeWorkspace;
import turtlelab.classroom.fixture.PausedLabFixture;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.format.LessonFixtures;
import turtlelab.classroom.slowmotion.MessageSelector;
import turtlelab.classroom.slowmotion.Move;
import turtlelab.classroom.slowmotion.MoveLog;
import turtlelab.common.labclock.RaftStatusReport.RaftRole;

/** Tests that a challenge's moves are repeated up to the first one that the rule changes. */
class MoveRepeaterTest extends PausedLabFixture {
    private List<Move> moves;
    private MoveRepeater repeater;

    /** Without the rule, turtle2 has voted for turtle3. */
    @BeforeEach
    void playWithoutTheRule(@TempDir Path home) throws Exception {
        var log = new MoveLog(lab.folder().moves());
        log.enable();
        send(3, 1, "vote", () -> {});
        send(3, 2, "vote", this::grantVote);
        time.expireTimers(nodes(3));
        time.drop(MessageSelector.of(Optional.empty()), MessageSelector.Scope.OLDEST);
        time.deliverHeld(Optional.empty());
        time.recordMove(Move.Kind.END, List.of(), "");
        moves = log.read();

        turtle(2).become(RaftRole.FOLLOWER, 2, "turtle1", "");
        turtle(3).become(RaftRole.FOLLOWER, 2, "turtle1", "");
        var host = new LessonEnvironment(new FakeWorkspace(home).workspace());
        var checker = new StepChecker(host.folder(), host::existingLab, host.programs());
        var lesson = LessonFixtures.with("Small", "Challenge").parse();
        var lines = new LessonLineRunner(host, checker, lesson, _ -> {}, true);
        repeater = new MoveRepeater(lab, lines, LessonProgress.begin("small", 5, 1, 0));
    }

    private void grantVote() {
        turtle(2).become(RaftRole.FOLLOWER, 3, "", "turtle3");
    }

    @Test
    void theFirstMoveWithAnotherEffectIsNamed() throws Exception {
        send(3, 2, "vote", () -> {
            turtle(2).become(RaftRole.FOLLOWER, 3, "", "");
            send(2, 3, "vote-refused", () -> {});
        });

        assertThat(repeater.repeat(moves))
                .isEqualTo("The rule stops move 3 of 3, deliver RequestVote from turtle3 to turtle2:"
                        + " turtle2 knows of no vote and refuses the RequestVote of turtle3.");
    }

    @Test
    void movesWithTheSameEffectsDidNotDependOnTheRule() throws Exception {
        send(3, 2, "vote", this::grantVote);

        assertThat(repeater.repeat(moves)).isEqualTo("None of your 3 moves depended on the rule.");
    }

    @Test
    void aMessageThatIsNeverSentCanBeDroppedButNotDelivered() throws Exception {
        assertThat(repeater.repeat(moves)).contains("move 3 of 3", "is not possible: no such message was sent");
    }

    @Test
    void aMoveThatTheLabRefusesEndsTheRepetition() throws Exception {
        turtle(3).become(RaftRole.LEADER, 3, "turtle3", "turtle3");

        assertThat(repeater.repeat(moves)).contains("move 1 of 3", "is not possible: turtle3 is a leader");
    }

    @Test
    void onlyACommandThatCanChangeTheLabIsAMoveAndKeepsItsEndpoints() throws Exception {
        var recorder = new MoveRecorder(lab);

        recorder.record(List.of("status"), "", "");
        recorder.record(List.of("etcdctl", "lease", "grant", "60"), "", "http://turtle2");

        assertThat(new MoveLog(lab.folder().moves()).read())
                .hasSize(moves.size() + 1)
                .last()
                .extracting(Move::words)
                .isEqualTo(List.of("ctl", "--endpoints=http://turtle2", "lease", "grant", "60"));
    }
}
