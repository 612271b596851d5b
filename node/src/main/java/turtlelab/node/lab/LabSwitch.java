package turtlelab.node.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Reason;
import turtlelab.join.hardship.Hardship;
import turtlelab.join.hardship.LabSocket;
import turtlelab.join.hardship.Reception;
import turtlelab.join.motion.LabClock;
import turtlelab.node.base.Time;

/**
 * The control server through which a lab injects disk and clock faults. Outside a lab it provides the real disk and clock.
 */
public final class LabSwitch {

    /**
 * The subcommand by which a lab reaches the socket on another machine.
 */
    public static final String VERB = "lab-switch";

    private static final Logger LOG = LoggerFactory.getLogger(LabSwitch.class);

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

    private final boolean isOn;
    private final SpoiltTime time = new SpoiltTime(Time.SYSTEM);
    private final SpoiltDisk disk = new SpoiltDisk(Clock.SYSTEM);
    private final Optional<LabTime> labTime;

    /**
 * A handler of the requests that set no fault, such as a {@link Lens}.
 */
    public interface Onlooker {
        String answer(String question, boolean followsLab) throws IOException;
    }

    public LabSwitch(Map<String, String> environment) {
        isOn = "on".equals(environment.get(LabSocket.VARIABLE));
        labTime =
                Optional.ofNullable(environment.get(LabClock.VARIABLE))
                        .filter(_ -> isOn)
                        .map(file -> new LabTime(time, clockIn(Path.of(file))));
    }

    /**
 * Fails instead of falling back: a real-time node among slowed ones would expire their leases.
 */
    private static LabClock clockIn(Path file) {
        try {
            return LabClock.open(file, Clock.SYSTEM);
        } catch (IOException e) {
            throw new UncheckedIOException("the lab's clock " + file + " cannot be read", e);
        }
    }

    public Time time() {
        if (labTime.isPresent()) {
            return labTime.get();
        }
        return isOn ? time : Time.SYSTEM;
    }

    public Disk disk() {
        return isOn ? disk : Disk.PLAIN;
    }

    /**
 * Listens in the locked data directory until the process exits.
 */
    public void listenIn(Path data, Onlooker lens) {
        if (!isOn) {
            return;
        }
        var socket = new LabSocket(data);
        try {
            disk.changeMetadata(() -> {}); // a power loss never undoes the bootstrap
            var server = socket.listen();
            socket.file().toFile().deleteOnExit();
            Reception.open("lab-control", server, () -> question -> answer(question, lens));
        } catch (IOException e) {
            LOG.warn(
                    "cannot open the lab control socket for disk and clock faults: {}: {}",
                    socket.file(),
                    Reason.of(e));
        }
    }

    private String answer(String question, Onlooker lens) throws IOException {
        if (question.equals(LabSocket.POWER_LOSS)) {
            losePower();
            return LabSocket.DONE;
        }
        var hardship = Hardship.parse(question);
        hardship.ifPresent(this::set);
        return hardship.isPresent() ? LabSocket.DONE : lens.answer(question, labTime.isPresent());
    }

    /** The caller sends SIGKILL next. If it dies first, this process must not hang for ever. */
    private void losePower() throws IOException {
        CompletableFuture.delayedExecutor(KILL_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(1));
        LOG.warn("injected power loss: dropped {} unsynced writes", disk.unsynced().losePower());
    }

    private void set(Hardship hardship) {
        LOG.info("disk and clock faults set by the lab: {}", hardship.line());
        time.set(hardship);
        labTime.ifPresent(it -> it.drift(hardship.pace()));
        disk.set(hardship);
    }

    /**
 * Forwards a line, or stdin for "-", to the node of a data directory. Returns the exit code.
 */
    public static int pass(Path data, String line, PrintStream err) {
        try {
            if (line.equals("-")) {
                new LabSocket(data)
                        .forward(
                                new BufferedReader(new InputStreamReader(System.in, UTF_8)),
                                System.out);
                return 0;
            }
            new LabSocket(data).tell(line);
            return 0;
        } catch (IOException e) {
            err.println(Reason.of(e));
            return 1;
        }
    }
}
