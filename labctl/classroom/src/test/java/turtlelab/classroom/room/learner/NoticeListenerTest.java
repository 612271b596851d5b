package turtlelab.classroom.room.learner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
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
}
