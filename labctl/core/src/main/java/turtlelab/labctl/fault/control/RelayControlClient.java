package turtlelab.labctl.fault.control;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labcontrol.ControlConnection;
import turtlelab.common.labcontrol.ControlSocketServer;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.common.labcontrol.LongPoll;
import turtlelab.labctl.fault.relay.MessageHoldQueue;
import turtlelab.labctl.fault.relay.TrafficObserver;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficLog;
import turtlelab.labctl.fault.traffic.TrafficRecorder;
import turtlelab.labctl.lab.FaultDaemonProcess;

/**
 * A client of the {@link MessageHoldQueue} and the {@link TrafficRecorder} in a lab's fault daemon. Not thread-safe.
 */
public final class RelayControlClient implements Closeable {

    public static final String STATE = "state";
    public static final String SET_SPEED = "pace";
    public static final String FAST_FORWARD = "leap";
    public static final String DELIVER = "go";
    public static final String DROP = "lose";
    public static final String POLL_TRAFFIC = "news";
    public static final String CLIENT_STATE = "client-state";
    public static final String CLIENT_EVENTS = "client-events";
    public static final String FORGET_SESSION = "forget-session";
    public static final String RESET_CLIENT = "reset-client";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ControlConnection connection;
    private boolean canWatch = true;

    /** Whether the request succeeded, and the queue's state after it. */
    public record Response(boolean done, MessageHoldQueue.State state) {}

    public RelayControlClient(FaultDaemonProcess daemon) throws IOException {
        connection = new LabSocket(daemon.path()).connect();
    }

    public MessageHoldQueue.State state() throws IOException {
        return send(STATE).state();
    }

    /** As {@link MessageHoldQueue#set}. */
    public void set(ClockSpeed clockSpeed, Duration maxDelay) throws IOException {
        send(SET_SPEED + " " + clockSpeed.name() + " " + maxDelay.toNanos());
    }

    /** As {@link MessageHoldQueue#fastForward}. */
    public void fastForward(Duration length, long seen) throws IOException {
        send(FAST_FORWARD + " " + length.toNanos() + " " + seen);
    }

    /** As {@link MessageHoldQueue#deliverHeld}. */
    public boolean deliverHeld(long number, boolean isVisible) throws IOException {
        return send(DELIVER + " " + number + (isVisible ? "" : " at-once")).done();
    }

    /** As {@link MessageHoldQueue#dropHeld}. */
    public boolean dropHeld(long number) throws IOException {
        return send(DROP + " " + number).done();
    }

    /**
     * Returns new traffic as soon as it is more than heartbeats, or else after the timeout. A daemon of an earlier
     * release answers at once. The first call subscribes to the relays, until this client is closed.
     */
    public TrafficObserver.Update awaitTraffic(Duration timeout) throws IOException {
        if (canWatch) {
            connection.send(new LongPoll(timeout, POLL_TRAFFIC).line());
            var response = connection.receive(timeout.plus(TIMEOUT));
            if (!response.equals(ControlSocketServer.NOT_UNDERSTOOD)) {
                return ControlConnection.parse(response, TrafficObserver.Update.class);
            }
            canWatch = false;
        }
        connection.send(POLL_TRAFFIC);
        return connection.receive(TrafficObserver.Update.class, TIMEOUT);
    }

    public ClientState readClient(String name) throws IOException {
        connection.send(CLIENT_STATE + " " + name);
        return connection.receive(ClientState.class, TIMEOUT);
    }

    /** Reads the named clients' next events after the one with this number. */
    public TrafficLog.Page readClientEvents(long after) throws IOException {
        connection.send(CLIENT_EVENTS + " " + after);
        return connection.receive(TrafficLog.Page.class, TIMEOUT);
    }

    /** As {@link TrafficRecorder#forgetSession}. */
    public void forgetSession(String client) throws IOException {
        send(FORGET_SESSION + " " + client);
    }

    /** Resets a named client's connections a moment later. */
    public void resetClient(String client) throws IOException {
        send(RESET_CLIENT + " " + client);
    }

    private Response send(String request) throws IOException {
        connection.send(request);
        return connection.receive(Response.class, TIMEOUT);
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
