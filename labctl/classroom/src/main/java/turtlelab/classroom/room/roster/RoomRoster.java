package turtlelab.classroom.room.roster;

import java.net.InetAddress;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import turtlelab.classroom.action.SeatOverview;
import turtlelab.classroom.room.message.RoomText;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.message.SeatTicket;
import turtlelab.classroom.room.message.TrainerNotice;
import turtlelab.classroom.room.roster.SeatRecord.Hand;
import turtlelab.classroom.room.roster.SeatTable.Seat;
import turtlelab.classroom.web.WebException;
import turtlelab.classroom.web.WebToken;

/**
 * The roster of a room's participants and their progress. Each call is atomic, or throws {@link
 * WebException}.
 */
public final class RoomRoster {
    /** The seat number that addresses all seats. */
    public static final int EVERYBODY = 0;

    private final RosterStore store;
    private final Map<String, LessonOutline> lessons;
    private final List<RoomOffer> offers;
    private final InstantSource clock;
    private final JoinCode code;
    private final WebToken pageToken;
    private final SeatTable seatTable = new SeatTable();
    private long lastNotice;
    private Optional<TrainerNotice> lastOffer = Optional.empty();
    private List<AgendaRow> agenda = List.of();
    private int agendaItem;
    private String link = "";

    /**
     * Loads the stored roster and its code, or creates an empty one with a new code.
     *
     * @param lessons the trainer's lessons, by name
     */
    public RoomRoster(
            RosterStore store,
            Map<String, LessonOutline> lessons,
            List<String> incidents,
            InstantSource clock,
            RandomGenerator random) {
        this.store = store;
        this.lessons = new LinkedHashMap<>(lessons);
        this.offers = RoomOffer.all(lessons.keySet(), incidents);
        this.clock = clock;
        store.dropIfOld(clock);
        code = new JoinCode(store.header().map(RosterStore.Header::code).orElse(JoinCode.generate(random)));
        pageToken = store.header().flatMap(it -> WebToken.parse(it.pageToken())).orElseGet(WebToken::generate);
        agendaItem = store.header().map(RosterStore.Header::agendaItem).orElse(0);
        store.entries().forEach(seatTable::add);
        seatTable.evictIdleSince(clock.millis() - RosterStore.RETENTION.toMillis());
    }

    public String code() {
        return code.code();
    }

    /** The token of the trainer's page. It is stored with the code, so an open page outlasts a restart. */
    public WebToken pageToken() {
        return pageToken;
    }

    /** Assigns a seat; a caller with a seat's token keeps that seat. */
    public synchronized SeatTicket join(InetAddress caller, String token, SeatMessage.Join join) {
        long now = clock.millis();
        code.verify(caller, join.code(), now);
        var own = seatTable.withToken(token).filter(it -> !it.entry.hasLeft());
        if (own.isPresent()) {
            var seat = own.get();
            seat.entry = seat.entry.named(join.name());
            return new SeatTicket(seat.entry.seat(), token);
        }
        var ticket = new SeatTicket(
                seatTable.allocate(join.labSeat()), WebToken.generate().text());
        var digest = SeatTable.digest(ticket.token());
        var at = SeatMessage.At.nothing("");
        seatTable.add(new SeatRecord(
                ticket.seat(), join.name(), digest, at, 0, now, Hand.DOWN, "", new SeatHistory(), List.of()));
        lastOffer.ifPresent(it -> seatTable.taken(ticket.seat()).inbox.add(it, now));
        return ticket;
    }

    public synchronized void report(String token, SeatMessage.At at) {
        var seat = admit(token);
        seat.entry = seat.entry.with(at, clock.millis());
    }

    /** A hand that is up keeps its turn when the question changes. */
    public synchronized void help(String token, SeatMessage.Help help) {
        var seat = admit(token);
        var before = seat.entry.hand();
        long since = before.raised() ? before.since() : clock.millis();
        seat.entry = seat.entry.with(help.raised() ? new Hand(since, help.text()) : Hand.DOWN);
    }

    public synchronized void leave(String token, SeatMessage.Leave leave) {
        unseat(admit(token), "has left", leave.reason());
    }

    /** The seat's next notices, when there are some. */
    public synchronized CompletableFuture<List<TrainerNotice>> listen(String token, SeatMessage.Listen last) {
        var seat = authenticate(token);
        acquire(seat.listens);
        return seat.inbox.listen(last.after(), clock.millis());
    }

    /**
     * Sends a message. One to a single seat answers its hand, which goes down.
     *
     * @return to how many seats
     */
    public synchronized int say(int to, String text) {
        if (text.isBlank()) {
            throw new WebException(400, "the message is empty: write something");
        }
        var notice = notice(TrainerNotice.Kind.SAY, text.replaceAll("\\s*\\R\\s*", " "));
        var targets = targets(to);
        targets.forEach(it -> it.inbox.add(notice, clock.millis()));
        if (to != EVERYBODY) {
            lowerHand(to);
        }
        return targets.size();
    }

    /** The lessons and incidents that can be offered. */
    public List<RoomOffer> offers() {
        return offers;
    }

    /**
     * Sends an offer to all seats, and to those that join later.
     *
     * @return to how many seats
     */
    public int offer(RoomOffer offer) {
        return offer(offer, "");
    }

    /** The same on an engine; empty for the default. */
    public synchronized int offer(RoomOffer offer, String engine) {
        if (!offers().contains(offer)) {
            throw new WebException(
                    404,
                    "no such lesson or incident: pass `lesson NAME` from `labctl lesson list`,"
                            + " or `incident NAME` from `labctl incident list`");
        }
        return announce(offer.on(engine));
    }

    private int announce(RoomOffer offer) {
        var notice = noticeOf(offer);
        lastOffer = Optional.of(notice);
        var targets = targets(EVERYBODY);
        targets.forEach(it -> it.inbox.add(notice, clock.millis()));
        return targets.size();
    }

    private TrainerNotice noticeOf(RoomOffer offer) {
        return notice(TrainerNotice.Kind.SAY, offer.message())
                .asOfferOf(offer.kind().equals("lesson") ? offer.name() : "");
    }

    public synchronized void setAgenda(List<AgendaRow> rows) {
        agenda = List.copyOf(rows);
        if (agendaItem > 0 && agendaItem <= agenda.size()) {
            lastOffer = Optional.of(noticeOf(agenda.get(agendaItem - 1).offer()));
        }
    }

    /** The class as one seat may see it. */
    public synchronized SeatOverview overview(String token) {
        var row = row(authenticate(token).entry);
        return new SeatOverview(
                row.seat(),
                row.name(),
                row.hand(),
                agenda().stream().map(AgendaRow::toItem).toList());
    }

    public synchronized List<AgendaRow> agenda() {
        return IntStream.range(0, agenda.size())
                .mapToObj(i -> agenda.get(i).withCurrent(i + 1 == agendaItem))
                .toList();
    }

    /**
     * Offers the agenda's item of this number, or for 0 the next one. Returns to how many seats.
     */
    public synchronized int advance(int number) {
        int wanted = number == 0 ? agendaItem + 1 : number;
        if (wanted < 1 || wanted > agenda.size()) {
            throw new WebException(
                    404,
                    agenda.isEmpty()
                            ? "this room has no agenda: open it with --agenda"
                            : "the agenda has %d items: name one of them".formatted(agenda.size()));
        }
        agendaItem = wanted;
        return announce(agenda.get(wanted - 1).offer());
    }

    /** The link of a hosted class; empty for none. */
    public synchronized String link() {
        return link;
    }

    public synchronized void setLink(String other) {
        link = other;
    }

    public List<PredictionTally> predictions() {
        return PredictionTally.of(rows(), lessons);
    }

    /** A line of CSV for each seat and step. */
    public synchronized String exportSteps() {
        return StepsCsv.of(seatTable.entries(), lessons);
    }

    /** Asks one seat to restart its lesson. */
    public synchronized void reset(int number) {
        var seat = seatInLesson(number);
        seat.inbox.add(notice(TrainerNotice.Kind.RESET, seat.entry.at().lesson()), clock.millis());
    }

    /** Asks a seat to begin its step again. */
    public synchronized void retry(int number) {
        var seat = seatInLesson(number);
        var request = notice(TrainerNotice.Kind.SAY, "Please begin this step again: `labctl lesson retry`.");
        seat.inbox.add(request.withRetryOf(seat.entry.at().lesson()), clock.millis());
    }

    private Seat seatInLesson(int number) {
        var seat = seatTable.taken(number);
        var state = row(seat.entry).state();
        if (state == RosterRow.State.AWAY || seat.entry.at().lesson().isEmpty()) {
            var why = state == RosterRow.State.AWAY ? "is away" : "has not started a lesson";
            throw new WebException(409, "seat %d %s: send a message instead".formatted(number, why));
        }
        return seat;
    }

    public synchronized void lowerHand(int number) {
        var seat = seatTable.taken(number);
        seat.entry = seat.entry.with(Hand.DOWN);
    }

    /**
     * Ends seats; their rows stay.
     *
     * @return how many
     */
    public synchronized int dismiss(int number, String reason) {
        var why = RoomText.atMost(200, "the reason", reason);
        var targets = targets(number);
        targets.forEach(it -> unseat(it, "dismissed by the trainer", why));
        return targets.size();
    }

    /** All seats, those that need the trainer first. */
    public synchronized List<RosterRow> rows() {
        return seatTable.entries().stream()
                .map(this::row)
                .sorted(RosterRow.BY_URGENCY)
                .toList();
    }

    /** Evicts the seats that have not reported for a day, and stores the others. */
    public synchronized void save() {
        long now = clock.millis();
        seatTable.evictIdleSince(now - RosterStore.RETENTION.toMillis());
        store.write(new RosterStore.Header(code(), now, agendaItem, pageToken.text()), seatTable.entries());
    }

    /** Completes all pending long polls. */
    public synchronized void releaseListeners() {
        seatTable.taken().forEach(it -> it.inbox.release());
    }

    private RosterRow row(SeatRecord entry) {
        var outline = lessons.getOrDefault(entry.at().lesson(), LessonOutline.UNKNOWN);
        return RosterRow.of(entry, outline, clock.millis());
    }

    private List<Seat> targets(int number) {
        return number == EVERYBODY ? seatTable.taken() : List.of(seatTable.taken(number));
    }

    /** Numbers follow the clock, so that they go on rising after a restart. */
    private TrainerNotice notice(TrainerNotice.Kind kind, String text) {
        lastNotice = Math.max(lastNotice + 1, clock.millis());
        return new TrainerNotice(lastNotice, kind, text);
    }

    private static void unseat(Seat seat, String how, String reason) {
        seat.entry = seat.entry.left(reason.isEmpty() ? how : how + ": " + reason);
        seat.inbox.release();
    }

    private Seat admit(String token) {
        var seat = authenticate(token);
        acquire(seat.messages);
        return seat;
    }

    private Seat authenticate(String token) {
        var seat = seatTable.withToken(token);
        var reason = seat.map(it -> it.entry.farewell()).orElse("the room has forgotten it");
        if (!reason.isEmpty()) {
            throw new WebException(SeatMessage.SEAT_GONE, "your seat has ended (" + reason + ")");
        }
        return seat.orElseThrow();
    }

    private void acquire(RoomRateLimiter limiter) {
        if (!limiter.tryAcquire(clock.millis())) {
            throw new WebException(SeatMessage.RATE_LIMITED, "more than two messages a second: wait a moment");
        }
    }
}
