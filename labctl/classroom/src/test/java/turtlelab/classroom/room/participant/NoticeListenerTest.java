package turtlelab.classroom.room.participant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.room.message.TrainerNotice;

class NoticeListenerTest {
    private final FakeRoom room = new FakeRoom();
    private final FakeParticipant participant = new FakeParticipant();

    private void hearTwice(boolean mayReset, TrainerNotice.Kind kind, String text) {
        room.notices = List.of(new TrainerNotice(5, kind, text));
        var listener = new NoticeListener(room.client(), participant, mayReset);
        assertThat(listener.listen()).isTrue();
        assertThat(listener.listen()).isTrue();
    }

    @Test
    void aMessageIsShownOnceAsTextAndConfirmed() {
        hearTwice(false, TrainerNotice.Kind.SAY, "a\033[2Jb");
        assertThat(participant.told).containsExactly("a\\u001b[2Jb");
        assertThat(room.heard.getLast()).isEqualTo("/seat/listen {\"after\":5}");
    }

    @Test
    void aResetIsOnlyAskedFor() {
        hearTwice(false, TrainerNotice.Kind.RESET, "quorum");
        assertThat(participant.resets).isZero();
        assertThat(participant.told).singleElement().asString().contains("`labctl lesson reset`");
    }

    @Test
    void aResetThatWasAllowedIsDoneOnce() {
        hearTwice(true, TrainerNotice.Kind.RESET, "quorum");
        assertThat(participant.resets).isOne();
    }

    @Test
    void theResetOfAnotherLessonIsDropped() {
        hearTwice(true, TrainerNotice.Kind.RESET, "first-cluster");
        assertThat(participant.resets).isZero();
        assertThat(participant.told).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, quorum, 1", "false, quorum, 0", "true, election, 0"})
    void aStepIsRetriedOnlyWithConsentAndInTheSameLesson(boolean mayReset, String lesson, int retries) {
        room.notices = List.of(new TrainerNotice(5, TrainerNotice.Kind.SAY, "Please", lesson));
        assertThat(new NoticeListener(room.client(), participant, mayReset).listen())
                .isTrue();
        assertThat(participant.retries).isEqualTo(retries);
        assertThat(participant.resets).isZero();
        assertThat(participant.told.contains("Please")).isEqualTo(retries == 0);
    }

    @ParameterizedTest
    @CsvSource({"election, newer", "'', newer", "quorum, ''"})
    void onlyTheNewestOfferIsShownAndNoneOfTheCurrentLesson(String lesson, String shown) {
        room.notices = List.of(
                new TrainerNotice(5, TrainerNotice.Kind.SAY, "older").asOfferOf("locks"),
                new TrainerNotice(6, TrainerNotice.Kind.SAY, "newer").asOfferOf(lesson));

        assertThat(new NoticeListener(room.client(), participant, false).listen())
                .isTrue();
        assertThat(participant.offer).isEqualTo(shown);
        assertThat(participant.told).isEmpty();
    }
}
