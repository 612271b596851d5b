package turtlelab.classroom.room.roll;

import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import turtlelab.classroom.room.message.Message;
import turtlelab.classroom.room.message.Notice;
import turtlelab.classroom.room.message.Ticket;
import turtlelab.classroom.room.message.Words;
import turtlelab.classroom.room.roll.Entry.Hand;
import turtlelab.classroom.room.roll.Seats.Seat;
import turtlelab.classroom.web.Refusal;
import turtlelab.classroom.web.Token;

/**
 * The roster of a room's learners and their progress. Each call is atomic, or throws {@link Refusal}.
 */
public final class Roll {
    /**
 * The seat number that addresses all seats.
 */
    public static final int EVERYBODY = 0;

    private final Store store;
    private final Map<String, Plan> lessons;
    private final InstantSource clock;
    private final JoinCode code;
    private final Seats seats = new Seats();
    private long lastNotice;

    /**
 * Loads the stored roster and its code, or creates an empty one with a new code.
 * @param lessons the teacher's lessons, by name
 */
    public Roll(
            Store store, Map<String, Plan> lessons, InstantSource clock, RandomGenerator chance) {
        this.store = store;
        this.lessons = Map.copyOf(lessons);
        this.clock = clock;
        store.dropIfOld(clock);
        code = new JoinCode(store.head().map(Store.Head::code).orElse(JoinCode.draw(chance)));
        store.entries().forEach(seats::add);
        seats.forgetUnheardSince(clock.millis() - Store.KEPT.toMillis());
    }

    public String code() {
        return code.code();
    }

    /**
 * Assigns a seat; a caller with a seat's token keeps that seat.
 */
    public synchronized Ticket join(InetAddress caller, String token, Message.Join join) {
        long now = clock.millis();
        code.pass(caller, join.code(), now);
        var own = seats.withToken(token).filter(it -> !it.entry.hasLeft());
        if (own.isPresent()) {
            var seat = own.get();
            seat.entry = seat.entry.named(join.name());
            return new Ticket(seat.entry.seat(), token);
        }
        var ticket = new Ticket(seats.makeRoom(), Token.fresh().text());
        var digest = Seats.digest(ticket.token());
        var at = Message.At.nothing("");
        seats.add(new Entry(ticket.seat(), join.name(), digest, at, 0, now, Hand.DOWN, ""));
        return ticket;
    }

    public synchronized void at(String token, Message.At at) {
        var seat = speaking(token);
        seat.entry = seat.entry.with(at, clock.millis());
    }

    /** A hand that is up keeps its turn when the question changes. */
    public synchronized void help(String token, Message.Help help) {
        var seat = speaking(token);
        var before = seat.entry.hand();
        long since = before.raised() ? before.since() : clock.millis();
        seat.entry = seat.entry.with(help.raised() ? new Hand(since, help.text()) : Hand.DOWN);
    }

    public synchronized void leave(String token, Message.Leave leave) {
        unseat(speaking(token), "has left", leave.reason());
    }

    /** The seat's next notices, when there are some. */
    public synchronized CompletableFuture<List<Notice>> listen(String token, Message.Listen last) {
        var seat = seated(token);
        spend(seat.listens);
        return seat.inbox.listen(last.after(), clock.millis());
    }

    /**
     * Sends a message. One to a single seat answers its hand, which goes down.
     *
     * @return to how many seats
     */
    public synchronized int say(int to, String text) {
        if (text.isBlank()) {
            throw new Refusal(400, "the message is empty: write something");
        }
        var notice = notice(Notice.Kind.SAY, text.replaceAll("\\s*\\R\\s*", " "));
        var meant = meant(to);
        meant.forEach(it -> it.inbox.add(notice, clock.millis()));
        if (to != EVERYBODY) {
            lowerHand(to);
        }
        return meant.size();
    }

    /**
 * Asks one seat to restart its lesson.
 */
    public synchronized void reset(int number) {
        var seat = seats.taken(number);
        var state = row(seat.entry).state();
        if (state == Row.State.AWAY || state == Row.State.IDLE) {
            var why = state == Row.State.AWAY ? "is away" : "has not started a lesson";
            throw new Refusal(409, "seat %d %s: send a message instead".formatted(number, why));
        }
        seat.inbox.add(notice(Notice.Kind.RESET, seat.entry.at().lesson()), clock.millis());
    }

    public synchronized void lowerHand(int number) {
        var seat = seats.taken(number);
        seat.entry = seat.entry.with(Hand.DOWN);
    }

    /**
     * Ends seats; their rows stay.
     *
     * @return how many
     */
    public synchronized int dismiss(int number, String reason) {
        var why = Words.atMost(200, "the reason", reason);
        var meant = meant(number);
        meant.forEach(it -> unseat(it, "dismissed by the teacher", why));
        return meant.size();
    }

    /** All seats, those that need the teacher first. */
    public synchronized List<Row> rows() {
        return seats.entries().stream().map(this::row).sorted(Row.BY_NEED).toList();
    }

    /**
 * Evicts the seats that have not reported for a day, and stores the others.
 */
    public synchronized void keep() {
        long now = clock.millis();
        seats.forgetUnheardSince(now - Store.KEPT.toMillis());
        store.write(new Store.Head(code(), now), seats.entries());
    }

    /**
 * Completes all pending long polls.
 */
    public synchronized void releaseListeners() {
        seats.taken().forEach(it -> it.inbox.release());
    }

    private Row row(Entry entry) {
        var plan = lessons.getOrDefault(entry.at().lesson(), Plan.UNKNOWN);
        return Row.of(entry, plan, clock.millis());
    }

    private List<Seat> meant(int number) {
        return number == EVERYBODY ? seats.taken() : List.of(seats.taken(number));
    }

    /** Numbers follow the clock, so that they go on rising after a restart. */
    private Notice notice(Notice.Kind kind, String text) {
        lastNotice = Math.max(lastNotice + 1, clock.millis());
        return new Notice(lastNotice, kind, text);
    }

    private static void unseat(Seat seat, String how, String reason) {
        seat.entry = seat.entry.left(reason.isEmpty() ? how : how + ": " + reason);
        seat.inbox.release();
    }

    private Seat speaking(String token) {
        var seat = seated(token);
        spend(seat.messages);
        return seat;
    }

    private Seat seated(String token) {
        var seat = seats.withToken(token);
        var farewell = seat.map(it -> it.entry.farewell()).orElse("the room has forgotten it");
        if (!farewell.isEmpty()) {
            throw new Refusal(Message.UNSEATED, "your seat has ended (" + farewell + ")");
        }
        return seat.orElseThrow();
    }

    private void spend(Allowance allowance) {
        if (!allowance.take(clock.millis())) {
            throw new Refusal(Message.TOO_OFTEN, "more than two messages a second: wait a moment");
        }
    }
}
