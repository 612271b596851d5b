package turtlelab.classroom.room.roll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.room.message.Message;
import turtlelab.classroom.room.message.Notice;
import turtlelab.classroom.room.message.Ticket;

class RollTest {
    private static final Message.Help HAND = new Message.Help(true, "why?");

    private final Classroom room = new Classroom(Store.none());
    private final Roll roll = room.roll;
    private final String ada = room.join("Ada");
    private final String bob = room.join("Bob");

    @Test
    void whoJoinsAgainWithTheTokenKeepsTheRow() {
        room.at(ada, 2, false, 0, 0);
        var again = roll.join(Classroom.HERE, ada, new Message.Join(roll.code(), "Ada L."));
        assertThat(again).isEqualTo(new Ticket(1, ada));
        assertThat(roll.rows())
                .extracting(Row::name, Row::step)
                .containsExactly(tuple("Ada L.", 2), tuple("Bob", 0));
    }

    @Test
    void aSeatHasTwoMessagesASecond() {
        roll.help(ada, HAND);
        roll.help(ada, HAND);
        assertThatThrownBy(() -> roll.help(ada, HAND)).hasMessageContaining("two messages");
        roll.help(bob, HAND);
        room.pass(Duration.ofMillis(500));
        roll.help(ada, HAND);
    }

    @Test
    void theRoomHoldsTwoHundredAndWhoHasLeftMakesWay() {
        IntStream.range(2, 200).forEach(_ -> room.join(""));
        assertThatThrownBy(() -> room.join("")).hasMessageContaining("all 200 seats");
        roll.leave(bob, new Message.Leave(""));
        room.join("late");
        assertThat(roll.rows()).hasSize(200).extracting(Row::name).contains("late", "Ada");
    }

    @Test
    void aMessageToOneReachesOnlyThatSeatAndLowersItsHand() {
        roll.help(ada, HAND);
        var waiting = roll.listen(ada, new Message.Listen(0));
        roll.say(1, "Count\nthe voters.");
        assertThat(waiting.getNow(List.of()))
                .extracting(Notice::text)
                .containsExactly("Count the voters.");
        assertThat(room.notices(bob, 0)).isEmpty();
        assertThat(roll.rows()).noneMatch(Row::hand);
    }

    @Test
    void noticesWaitUntilTheyAreConfirmedAndTheirNumberIsBounded() {
        IntStream.rangeClosed(1, 25).forEach(it -> roll.say(Roll.EVERYBODY, "no. " + it));
        var first = room.notices(bob, 0);
        assertThat(first).hasSize(20).isEqualTo(room.notices(bob, 0));
        assertThat(first.getLast().text()).isEqualTo("no. 25");
        assertThat(room.notices(bob, first.getLast().number())).isEmpty();
    }

    @Test
    void aSeatHasOneListener() {
        var first = roll.listen(ada, new Message.Listen(0));
        assertThat(roll.listen(ada, new Message.Listen(0))).isNotDone();
        assertThat(first).isCompletedWithValue(List.of());
    }

    @Test
    void aResetNamesItsLessonAndNeverArrivesLate() {
        assertThatThrownBy(() -> roll.reset(1)).hasMessageContaining("has not started a lesson");
        room.at(ada, 1, false, 0, 0);
        roll.reset(1);
        assertThat(room.notices(ada, 0))
                .extracting(Notice::kind, Notice::text)
                .containsExactly(tuple(Notice.Kind.RESET, "quorum"));

        room.pass(Duration.ofSeconds(30));
        assertThat(room.notices(ada, 0)).isEmpty();
        assertThatThrownBy(() -> roll.reset(1)).hasMessageContaining("is away");
    }

    @Test
    void aDismissedSeatHearsWhyAndAStrangerHasNone() {
        assertThat(roll.dismiss(1, "lunch")).isOne();
        assertThatThrownBy(() -> roll.help(ada, HAND)).hasMessageContaining("teacher: lunch");
        assertThatThrownBy(() -> roll.help("", HAND)).hasMessageContaining("forgotten");
        assertThatThrownBy(() -> roll.say(1, "hello")).hasMessageContaining("nobody has seat 1");
        assertThat(roll.say(Roll.EVERYBODY, "hello")).isOne();
    }
}
