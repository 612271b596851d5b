package turtlelab.labctl.warden;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import turtlelab.join.hardship.Conversation;
import turtlelab.join.hardship.LabSocket;
import turtlelab.join.motion.Pace;
import turtlelab.labctl.lab.Lodge;
import turtlelab.labctl.relay.Gate;
import turtlelab.labctl.relay.Lookout;

/**
 * A client of the {@link Gate} in a lab's fault daemon. Not thread-safe.
 */
public final class GateLine implements Closeable {

    static final String STATE = "state";
    static final String PACE = "pace";
    static final String LEAP = "leap";
    static final String GO = "go";
    static final String LOSE = "lose";
    static final String NEWS = "news";

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Conversation warden;

    /**
 * Whether the request succeeded, and the queue's state after it.
 */
    record Answer(boolean done, Gate.State state) {}

    public GateLine(Lodge lodge) throws IOException {
        warden = new LabSocket(lodge.path()).call();
    }

    public Gate.State state() throws IOException {
        return ask(STATE).state();
    }

    /** As {@link Gate#set}. */
    public void set(Pace pace, Duration longestWalk) throws IOException {
        ask(PACE + " " + pace.name() + " " + longestWalk.toNanos());
    }

    /** As {@link Gate#leap}. */
    public void leap(Duration length, long seen) throws IOException {
        ask(LEAP + " " + length.toNanos() + " " + seen);
    }

    /** As {@link Gate#go}. */
    public boolean go(long number) throws IOException {
        return ask(GO + " " + number).done();
    }

    /** As {@link Gate#lose}. */
    public boolean lose(long number) throws IOException {
        return ask(LOSE + " " + number).done();
    }

    /**
 * Returns new traffic. The first call subscribes to the relays, until this client is closed.
 */
    public Lookout.News news() throws IOException {
        warden.say(NEWS);
        return warden.hear(Lookout.News.class, PATIENCE);
    }

    private Answer ask(String question) throws IOException {
        warden.say(question);
        return warden.hear(Answer.class, PATIENCE);
    }

    @Override
    public void close() throws IOException {
        warden.close();
    }
}
