package turtlelab.classroom.room.learner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.room.message.TeacherNotice;

class NoticeListenerTest {
    private final FakeRoom room = new FakeRoom();
    private final FakeLearner learner = new FakeLearner();

    private void hearTwice(boolean mayReset, TeacherNotice.Kind kind, String text) {
        room.notices = List.of(new TeacherNotice(5, kind, text));
        var listener = new NoticeListener(room.client(), learner, mayReset);
        assertThat(listener.listen()).isTrue();
        assertThat(listener.listen()).isTrue();
    }

    @Test
    void aMessageIsShownOnceAsTextAndConfirmed() {
        hearTwice(false, TeacherNotice.Kind.SAY, "a\033[2Jb");
        assertThat(learner.told).containsExactly("a\\u001b[2Jb");
        assertThat(room.heard.getLast()).isEqualTo("/seat/listen {\"after\":5}");
    }

    @Test
    void aResetIsOnlyAskedFor() {
        hearTwice(false, TeacherNotice.Kind.RESET, "quorum");
        assertThat(learner.resets).isZero();
        assertThat(learner.told).singleElement().asString().contains("`labctl lesson reset`");
    }

    @Test
    void aResetThatWasAllowedIsDoneOnce() {
        hearTwice(true, TeacherNotice.Kind.RESET, "quorum");
        assertThat(learner.resets).isOne();
    }

    @Test
    void theResetOfAnotherLessonIsDropped() {
        hearTwice(true, TeacherNotice.Kind.RESET, "first-cluster");
        assertThat(learner.resets).isZero();
        assertThat(learner.told).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, quorum, 1", "false, quorum, 0", "true, election, 0"})
    void aStepIsRetriedOnlyWithConsentAndInTheSameLesson(boolean mayReset, String lesson, int retries) {
        room.notices = List.of(new TeacherNotice(5, TeacherNotice.Kind.SAY, "Please", lesson));
        assertThat(new NoticeListener(room.client(), learner, mayReset).listen())
                .isTrue();
        assertThat(learner.retries).isEqualTo(retries);
        assertThat(learner.resets).isZero();
        assertThat(learner.told.contains("Please")).isEqualTo(retries == 0);
    }
}
