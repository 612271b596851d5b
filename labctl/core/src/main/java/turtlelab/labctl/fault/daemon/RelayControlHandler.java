package turtlelab.labctl.fault.daemon;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labcontrol.ControlConnection;
import turtlelab.common.labcontrol.ControlSocketServer;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.common.labcontrol.LongPoll;
import turtlelab.common.labcontrol.ResetRequest;
import turtlelab.labctl.fault.control.RelayControlClient;
import turtlelab.labctl.fault.relay.MessageHoldQueue;
import turtlelab.labctl.fault.relay.TrafficObserver;
import turtlelab.labctl.fault.traffic.TrafficRecorder;
import turtlelab.labctl.lab.FaultDaemonProcess;

/** The fault daemon's handler for one control connection: clock speed, relayed messages and client traffic. */
final class RelayControlHandler implements ControlSocketServer.Handler {

    private final MessageHoldQueue holdQueue;
    private final ReconcileTimer timer;
    private final TrafficRecorder traffic;
    private final Supplier<String> reset;
    private final ChangeSignal.Listener news;
    private TrafficObserver.@Nullable Subscription subscription;

    private RelayControlHandler(
            MessageHoldQueue holdQueue, ReconcileTimer timer, TrafficRecorder traffic, Supplier<String> reset) {
        this.reset = reset;
        this.timer = timer;
        this.traffic = traffic;
        this.holdQueue = holdQueue;
        news = holdQueue.observer().news().listen();
    }

    /** Serves on the fault daemon's socket until it is closed. */
    static ControlSocketServer open(
            FaultDaemonProcess daemon,
            MessageHoldQueue holdQueue,
            ReconcileTimer timer,
            TrafficRecorder traffic,
            Supplier<String> reset)
            throws IOException {
        return ControlSocketServer.open(
                "relay-control",
                new LabSocket(daemon.path()).listen(),
                () -> new RelayControlHandler(holdQueue, timer, traffic, reset));
    }

    @Override
    public String handle(String line) throws IOException {
        var request = LongPoll.awaitRequest(line, news);
        if (request.equals(FaultDaemonProcess.WAKE)) {
            timer.wake();
            return LabSocket.DONE;
        }
        if (request.equals(ResetRequest.LINE)) {
            return reset.get();
        }
        if (request.equals(RelayControlClient.POLL_TRAFFIC)) {
            return ControlConnection.encode(pollTraffic());
        }
        try {
            return ControlConnection.encode(respond(request.split(" ", -1)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            return ControlSocketServer.NOT_UNDERSTOOD;
        }
    }

    private Record respond(String[] args) {
        return switch (args[0]) {
            case RelayControlClient.CLIENT_STATE -> traffic.stateOf(args[1]);
            case RelayControlClient.CLIENT_EVENTS -> traffic.readAfter(Long.parseLong(args[1]));
            default -> new RelayControlClient.Response(execute(args), holdQueue.state());
        };
    }

    private boolean execute(String[] args) {
        switch (args[0]) {
            case RelayControlClient.FORGET_SESSION -> traffic.forgetSession(args[1]);
            case RelayControlClient.RESET_CLIENT -> {
                traffic.requestReset(args[1]);
                timer.wake();
            }
            case RelayControlClient.STATE -> {}
            case RelayControlClient.SET_SPEED -> holdQueue.set(ClockSpeed.valueOf(args[1]), nanos(args[2]));
            case RelayControlClient.FAST_FORWARD -> holdQueue.fastForward(nanos(args[1]), Long.parseLong(args[2]));
            case RelayControlClient.DELIVER -> {
                return holdQueue.deliverHeld(Long.parseLong(args[1]), args.length == 2);
            }
            case RelayControlClient.DROP -> {
                return holdQueue.dropHeld(Long.parseLong(args[1]));
            }
            default -> throw new IllegalArgumentException(args[0]);
        }
        return true;
    }

    private static Duration nanos(String arg) {
        return Duration.ofNanos(Math.max(0, Long.parseLong(arg)));
    }

    /** The first update lists the messages that are already held. */
    private TrafficObserver.Update pollTraffic() {
        if (subscription != null) {
            return subscription.poll().sampled();
        }
        subscription = holdQueue.observer().subscribe();
        return new TrafficObserver.Update(holdQueue.state().held(), List.of());
    }

    @Override
    public void close() {
        if (subscription != null) {
            subscription.close();
        }
    }
}
