package turtlelab.classroom.seat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.classroom.host.SeatDirectory;
import turtlelab.classroom.page.ViewBackend;
import turtlelab.classroom.room.message.PrivateJsonFile;
import turtlelab.classroom.room.message.RoomTransport;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.message.SeatTicket;
import turtlelab.classroom.room.participant.RoomMembership;
import turtlelab.classroom.room.participant.RoomParticipant;
import turtlelab.classroom.room.participant.SeatClient;
import turtlelab.classroom.room.participant.SeatFolder;
import turtlelab.classroom.room.participant.SeatSession;
import turtlelab.classroom.web.WebException;
import turtlelab.classroom.web.WebToken;
import turtlelab.common.base.Clock;
import turtlelab.common.base.DebugLog;
import turtlelab.drivers.exec.LabException;
import turtlelab.etcdctl.client.GrpcWarmUp;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.render.ErrorPrinter;

/** The hosted seats of one machine. They are stored, so a restart finds them and their labs. */
public final class SeatHost implements SeatDirectory, AutoCloseable {
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(5);
    private static final Duration QUEUE_TIMEOUT = Duration.ofMinutes(20);

    private final LabWorkspace workspace;
    private final HostSettings settings;
    private final StartQueue queue;
    private final Clock time;
    private final Map<Integer, HostedSeat> seats = new ConcurrentSkipListMap<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final CompletableFuture<UnaryOperator<String>> seatLinks = new CompletableFuture<>();
    private volatile boolean isClosed;

    /** Loads the stored seats; nothing runs before {@link #begin}. */
    public SeatHost(LabWorkspace workspace, HostSettings settings) {
        this.workspace = workspace;
        this.settings = settings;
        time = workspace.session().context().time();
        queue = new StartQueue(Math.max(2, Runtime.getRuntime().availableProcessors()), QUEUE_TIMEOUT, time);
        for (int number = 1; number <= Seat.LAST; number++) {
            var secrets = secretsFile(number).first(HostedSeat.Secrets.class);
            var membership = seatFolder(number).membership();
            if (secrets.isPresent() && membership.isPresent()) {
                add(
                        number,
                        secrets.get(),
                        membership.get().ticket(),
                        membership.get().name());
            }
        }
    }

    /** Begins to report and to sweep, given the link to the page of a seat's token. */
    public void begin(UnaryOperator<String> links) {
        seatLinks.complete(links);
        start("seat-sweeper", this::sweep);
        GrpcWarmUp.start();
    }

    public int count() {
        return seats.size();
    }

    @Override
    public synchronized String join(String name) {
        int number = findFreeSeat();
        var secrets = new HostedSeat.Secrets(
                WebToken.generate().text(), WebToken.generate().text());
        try {
            Files.writeString(Files.createDirectories(folder(number)).resolve(LabFile.NAME), "nodes: 3\n");
            secretsFile(number).write(List.of(secrets));
        } catch (IOException | UncheckedIOException e) {
            throw new WebException(
                    507, "The server cannot store a seat (%s). Tell the trainer.".formatted(e.getMessage()));
        }
        try {
            var room = new SeatClient(RoomTransport.to(settings.room()), "");
            var ticket = room.join(new SeatMessage.Join(settings.code(), name, number));
            add(number, secrets, ticket, name);
            return secrets.participant();
        } catch (IOException | UncheckedIOException e) {
            throw new WebException(
                    503, "The trainer's room cannot take you (%s). Try again.".formatted(e.getMessage()));
        }
    }

    /** The lowest number that neither this room nor another lab on the machine uses. */
    private int findFreeSeat() {
        var taken = new HashSet<>(seats.keySet());
        for (var lab : workspace.session().registry().labs()) {
            lab.seat().ifPresent(it -> taken.add(it.number()));
        }
        if (seats.size() < settings.maxSeats()) {
            for (int number = 1; number <= Seat.LAST; number++) {
                if (!taken.contains(number)) {
                    return number;
                }
            }
        }
        throw new WebException(507, "All %d seats are taken. Tell the trainer.".formatted(seats.size()));
    }

    private void add(int number, HostedSeat.Secrets secrets, SeatTicket ticket, String name) {
        var membership = new RoomMembership(
                settings.room().toString(),
                ticket,
                name,
                true,
                InstantSource.system().millis(),
                true);
        seatFolder(number).save(membership);
        settings.pack().ifPresent(it -> copy(it, folder(number)));
        var environment = new HashMap<>(workspace.session().environment());
        environment
                .keySet()
                .removeIf(it -> it.matches("LAB_(DIR|DRIVER|ENGINE)|ETCD(CTL)?_.*") && !it.endsWith("_TIMEOUT"));
        var session = workspace.session().with(environment).in(folder(number)).on(new Seat(number));
        var seat = new HostedSeat(workspace.in(session), secrets, membership.client(), queue);
        seats.put(number, seat);
        start("seat-" + number, () -> report(number, seat, membership));
    }

    private static void copy(Path pack, Path folder) {
        try {
            Files.copy(pack, folder.resolve(pack.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A seat that the trainer has dismissed, or the room has forgotten, is removed. */
    private void report(int number, HostedSeat seat, RoomMembership membership) throws InterruptedException {
        var participant = new HostedParticipant(
                settings.participants().apply(seat.workspace()),
                seatLinks.join().apply(seat.secrets().trainer()));
        var session = new SeatSession(seatFolder(number), participant, time, InstantSource.system());
        while (true) {
            try {
                var _ = session.runWithoutExpiry(membership, seat.room());
                break;
            } catch (LabException | UncheckedIOException e) {
                DebugLog.recordFailure("seat " + number + " cannot report to the room", e);
                time.pause(SWEEP_INTERVAL); // its lab is being replaced, or the disk is full
            }
        }
        if (!isClosed) { // otherwise the session may have ended because the next host has taken the seat over
            warnOfFailure(number, seat::remove);
            seats.remove(number);
        }
    }

    private record HostedParticipant(RoomParticipant participant, String view) implements RoomParticipant {
        @Override
        public SeatMessage.At progress() {
            var at = participant.progress();
            return at.with(at.details().withView(view));
        }

        @Override
        public void show(String line) {
            participant.show(line);
        }

        @Override
        public void replaceOffer(String line) {
            participant.replaceOffer(line);
        }

        @Override
        public boolean reset(boolean onlyStep) {
            return participant.reset(onlyStep);
        }
    }

    @Override
    public ViewBackend open(String token) {
        return seats.values().stream()
                .filter(it -> it.hasToken(token))
                .findFirst()
                .orElseThrow(HostedSeat::refuseToken)
                .open();
    }

    private void sweep() throws InterruptedException {
        while (true) {
            time.pause(SWEEP_INTERVAL);
            seats.forEach((number, seat) -> warnOfFailure(number, () -> seat.sweep(settings.idleAfter())));
        }
    }

    /** One seat's failure must not reach the others. */
    private void warnOfFailure(int number, Work work) {
        try {
            work.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            DebugLog.recordFailure("seat " + number, e);
            ErrorPrinter.lines(e)
                    .forEach(it -> workspace.session().streams().err().println("seat " + number + ": " + it));
        }
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    private void start(String name, Work work) {
        threads.removeIf(it -> !it.isAlive());
        threads.add(Thread.ofVirtual().name(name).start(() -> {
            try {
                work.run();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    private Path folder(int number) {
        return settings.folder().resolve(String.valueOf(number));
    }

    private PrivateJsonFile secretsFile(int number) {
        return new PrivateJsonFile(folder(number).resolve("secrets.json"));
    }

    private SeatFolder seatFolder(int number) {
        return new SeatFolder(folder(number).resolve("room"));
    }

    /** Takes all labs down. Seats and progress stay. */
    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted();
        isClosed = true;
        threads.forEach(Thread::interrupt);
        try (var closing = Executors.newVirtualThreadPerTaskExecutor()) {
            seats.forEach((number, seat) -> closing.execute(() -> warnOfFailure(number, seat::close)));
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
