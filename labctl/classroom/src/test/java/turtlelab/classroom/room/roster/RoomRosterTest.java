package turtlelab.classroom.room.roster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.room.message.PrivateJsonFile;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.message.SeatTicket;
import turtlelab.classroom.room.message.TrainerNotice;

class RoomRosterTest {
    private static final SeatMessage.Help HAND = new SeatMessage.Help(true, "why?");

    private final RosterFixture room = new RosterFixture(RosterStore.none());
    private final RoomRoster roster = room.roster;
    private final String ada = room.join("Ada");
    private final String bob = room.join("Bob");

    @Test
    void rejoiningWithTheTokenKeepsTheRow() {
        room.at(ada, 2, false, 0, 0);
        var again = roster.join(RosterFixture.HERE, ada, new SeatMessage.Join(roster.code(), "Ada L."));
        assertThat(again).isEqualTo(new SeatTicket(1, ada));
        assertThat(roster.rows())
                .extracting(RosterRow::name, RosterRow::step)
                .containsExactly(tuple("Ada L.", 2), tuple("Bob", 0));
    }

    @Test
    void aSeatHasTwoMessagesASecond() {
        roster.help(ada, HAND);
        roster.help(ada, HAND);
        assertThatThrownBy(() -> roster.help(ada, HAND)).hasMessageContaining("two messages");
        roster.help(bob, HAND);
        room.pass(Duration.ofMillis(500));
        roster.help(ada, HAND);
    }

    @Test
    void theRoomHoldsTwoHundredAndEvictsSeatsThatLeft() {
        IntStream.range(2, 200).forEach(_ -> room.join(""));
        assertThatThrownBy(() -> room.join("")).hasMessageContaining("all 200 seats");
        roster.leave(bob, new SeatMessage.Leave(""));
        room.join("late");
        assertThat(roster.rows()).hasSize(200).extracting(RosterRow::name).contains("late", "Ada");
    }

    @Test
    void aMessageToOneReachesOnlyThatSeatAndLowersItsHand() {
        roster.help(ada, HAND);
        var waiting = roster.listen(ada, new SeatMessage.Listen(0));
        roster.say(1, "Count\nthe voters.");
        assertThat(waiting.getNow(List.of())).extracting(TrainerNotice::text).containsExactly("Count the voters.");
        assertThat(room.notices(bob, 0)).isEmpty();
        assertThat(roster.rows()).noneMatch(RosterRow::hand);
    }

    @Test
    void noticesWaitUntilTheyAreConfirmedAndTheirNumberIsBounded() {
        IntStream.rangeClosed(1, 25).forEach(it -> roster.say(RoomRoster.EVERYBODY, "no. " + it));
        var first = room.notices(bob, 0);
        assertThat(first).hasSize(20).isEqualTo(room.notices(bob, 0));
        assertThat(first.getLast().text()).isEqualTo("no. 25");
        assertThat(room.notices(bob, first.getLast().number())).isEmpty();
    }

    @Test
    void aSeatHasOneListener() {
        var first = roster.listen(ada, new SeatMessage.Listen(0));
        assertThat(roster.listen(ada, new SeatMessage.Listen(0))).isNotDone();
        assertThat(first).isCompletedWithValue(List.of());
    }

    @Test
    void aResetNamesItsLessonAndNeverArrivesLate() {
        assertThatThrownBy(() -> roster.reset(1)).hasMessageContaining("has not started a lesson");
        room.at(ada, 1, false, 0, 0);
        roster.reset(1);
        assertThat(room.notices(ada, 0))
                .extracting(TrainerNotice::kind, TrainerNotice::text)
                .containsExactly(tuple(TrainerNotice.Kind.RESET, "quorum"));

        room.pass(Duration.ofSeconds(30));
        assertThat(room.notices(ada, 0)).isEmpty();
        assertThatThrownBy(() -> roster.reset(1)).hasMessageContaining("is away");
    }

    @Test
    void aDismissedSeatHearsWhyAndAStrangerHasNone() {
        assertThat(roster.dismiss(1, "lunch")).isOne();
        assertThatThrownBy(() -> roster.help(ada, HAND)).hasMessageContaining("trainer: lunch");
        assertThatThrownBy(() -> roster.help("", HAND)).hasMessageContaining("forgotten");
        assertThatThrownBy(() -> roster.say(1, "hello")).hasMessageContaining("nobody has seat 1");
        assertThat(roster.say(RoomRoster.EVERYBODY, "hello")).isOne();
    }

    @Test
    void aLabSeatKeepsItsNumberUnlessThatIsTaken() {
        var join = new SeatMessage.Join(room.roster.code(), "", 8);

        assertThat(room.roster.join(RosterFixture.HERE, "", join).seat()).isEqualTo(8);
        assertThat(room.roster.join(RosterFixture.HERE, "", join).seat()).isEqualTo(9);
    }

    @Test
    void anOfferIsAnOrdinaryMessageAndReachesThoseWhoJoinLater() {
        var early = room.join("Eve");
        room.roster.offer(new RoomOffer("lesson", "quorum"));

        for (var token : List.of(early, room.join("Lee"))) {
            var notice = room.notices(token, 0).getFirst();
            assertThat(notice.kind()).isEqualTo(TrainerNotice.Kind.SAY);
            assertThat(notice.text()).contains("`labctl lesson start quorum`");
            assertThat(notice.offer()).isTrue();
            assertThat(notice.lesson()).isEqualTo("quorum");
        }
    }

    @Test
    void theTokenOfTheTrainersPageLastsAsLongAsTheStoredRoster(@TempDir Path folder) {
        var stored = new RosterFixture(RosterStore.in(new PrivateJsonFile(folder.resolve("room.jsonl"))));
        var token = stored.roster.pageToken().text();
        stored.roster.save();
        assertThat(stored.reopened().pageToken().matches(token)).isTrue();

        stored.pass(Duration.ofHours(25));
        assertThat(stored.reopened().pageToken().matches(token)).isFalse();
    }

    @Test
    void theNextLessonOfASeatSkipsATalk() {
        roster.setAgenda(List.of(
                new AgendaRow("9:00", new RoomOffer("lesson", "quorum"), false, "Quorum"),
                new AgendaRow("9:10", new RoomOffer(RoomOffer.TALK, "Leases"), false, "Leases"),
                new AgendaRow("9:20", new RoomOffer("lesson", "locks"), false, "Locks")));

        assertThat(roster.overview(ada).findAfter("quorum").orElseThrow().title())
                .isEqualTo("Locks");
    }
}
