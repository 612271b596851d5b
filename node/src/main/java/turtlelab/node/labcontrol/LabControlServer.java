package turtlelab.node.labcontrol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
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
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;
import turtlelab.common.labclock.LabClock;
import turtlelab.common.labcontrol.ChallengeData;
import turtlelab.common.labcontrol.ControlSocketServer;
import turtlelab.common.labcontrol.CrashDetection;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.common.labcontrol.LongPoll;
import turtlelab.common.labcontrol.NodeFaults;
import turtlelab.common.labcontrol.ResetHandover;
import turtlelab.common.labcontrol.ResetRequest;
import turtlelab.common.labcontrol.SafetyRule;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.raft.RaftRules;
import turtlelab.node.consensus.runtime.MessageSink;
import turtlelab.node.consensus.runtime.RaftConsensus;

/**
 * The control server through which a lab injects disk and clock faults. Outside a lab it provides
 * the real disk and clock.
 */
public final class LabControlServer {

    /** The subcommand by which a lab reaches the socket on another machine. */
    public static final String COMMAND = "lab-switch";

    private static final Logger LOG = LoggerFactory.getLogger(LabControlServer.class);

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

    private final Path data;
    private final boolean isEnabled;
    private final FaultyTime time = new FaultyTime(TimeSource.SYSTEM);
    private final FaultyDisk disk = new FaultyDisk(Clock.SYSTEM);
    private final Optional<LabTime> labTime;
    private final Optional<ChallengeRules> challenge;
    private final boolean isResettable;
    private final CrashDetection crashDetection;
    private final ResetHandover reset = new ResetHandover();
    private Closeable listener = () -> {};

    /** A handler of the requests that set no fault, such as a {@link RaftInspector}. */
    public interface Inspector {
        String handle(String request, boolean followsLab) throws IOException;
    }

    public LabControlServer(Map<String, String> environment, Path data) {
        this.data = data;
        isEnabled = "on".equals(environment.get(LabSocket.VARIABLE));
        challenge =
                isEnabled && new ChallengeData(data).isMarked() ? Optional.of(new ChallengeRules()) : Optional.empty();
        isResettable = ResetRequest.isAllowed(environment);
        crashDetection = CrashDetection.parse(isEnabled ? environment.getOrDefault(CrashDetection.VARIABLE, "") : "");
        var clockFile = environment.get(LabClock.VARIABLE);
        labTime = isEnabled && clockFile != null
                ? Optional.of(new LabTime(time, clockIn(Path.of(clockFile))))
                : Optional.empty();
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

    public TimeSource time() {
        if (labTime.isPresent()) {
            return labTime.get();
        }
        return isEnabled ? time : TimeSource.SYSTEM;
    }

    public ResetHandover reset() {
        return reset;
    }

    /** The receiver of the transport's events. */
    public MessageSink sinkFor(RaftConsensus engine) {
        return crashDetection == CrashDetection.TIMEOUT ? new BrokenConnectionFilter(engine) : engine;
    }

    /** Stops listening, and ends the disk faults, which could keep the node from closing. */
    public void stop() throws IOException {
        listener.close();
        disk.set(NodeFaults.NONE);
    }

    public DiskLayer disk() {
        return isEnabled ? disk : DiskLayer.PLAIN;
    }

    public RaftRules rules() {
        return challenge.isPresent() ? challenge.get() : RaftRules.STRICT;
    }

    /**
     * Listens in the locked data directory until it is stopped.
     *
     * @param activity ends the wait of a {@link LongPoll}
     */
    public void listen(Inspector inspector, ChangeSignal activity) {
        if (!isEnabled) {
            return;
        }
        var socket = new LabSocket(data);
        try {
            disk.changeMetadata(() -> {}); // a power loss never undoes the bootstrap
            var server = socket.listen();
            socket.file().toFile().deleteOnExit();
            var control = ControlSocketServer.open("lab-control", server, () -> {
                var changes = activity.listen();
                return line -> handle(LongPoll.awaitRequest(line, changes), inspector);
            });
            listener = () -> {
                control.close();
                activity.signal();
            };
        } catch (IOException e) {
            LOG.warn(
                    "cannot open the lab control socket for disk and clock faults: {}: {}",
                    socket.file(),
                    IoErrors.describe(e));
        }
    }

    private String handle(String request, Inspector inspector) throws IOException {
        if (request.equals(LabSocket.POWER_LOSS)) {
            losePower();
            return LabSocket.DONE;
        }
        if (request.equals(ResetRequest.LINE)) {
            return isResettable ? reset.submit() : "refused: only the lab of a lesson or an incident can be reset";
        }
        if (request.startsWith(ChallengeData.RULE_OFF)) {
            return turnOff(request.substring(ChallengeData.RULE_OFF.length()));
        }
        var faults = NodeFaults.parse(request);
        faults.ifPresent(this::set);
        return faults.isPresent() ? LabSocket.DONE : inspector.handle(request, labTime.isPresent());
    }

    private String turnOff(String name) {
        if (challenge.isEmpty()) {
            return "refused: a safety rule can be turned off only in the lab of a challenge";
        }
        var rule = SafetyRule.parse(name);
        rule.ifPresent(challenge.get()::turnOff);
        return rule.isPresent() ? LabSocket.DONE : ControlSocketServer.NOT_UNDERSTOOD;
    }

    /** The caller sends SIGKILL next. If it dies first, this process must not hang for ever. */
    private void losePower() throws IOException {
        CompletableFuture.delayedExecutor(KILL_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(1));
        LOG.warn(
                "injected power loss: dropped {} unsynced writes",
                disk.unsynced().losePower());
    }

    private void set(NodeFaults faults) {
        LOG.info("disk and clock faults set by the lab: {}", faults.line());
        time.set(faults);
        labTime.ifPresent(it -> it.drift(faults.pace()));
        disk.set(faults);
    }

    /**
     * Forwards a line, or stdin for "-", to the node of a data directory. Returns the exit code.
     */
    public static int forward(Path data, String line, PrintStream err) {
        try {
            if (line.equals("-")) {
                new LabSocket(data).forward(new BufferedReader(new InputStreamReader(System.in, UTF_8)), System.out);
                return 0;
            }
            new LabSocket(data).send(line);
            return 0;
        } catch (IOException e) {
            err.println(IoErrors.describe(e));
            return 1;
        }
    }
}
