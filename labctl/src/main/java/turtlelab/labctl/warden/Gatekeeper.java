package turtlelab.labctl.warden;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.join.hardship.Conversation;
import turtlelab.join.hardship.LabSocket;
import turtlelab.join.hardship.Reception;
import turtlelab.join.motion.Pace;
import turtlelab.labctl.lab.Lodge;
import turtlelab.labctl.relay.Gate;
import turtlelab.labctl.relay.Lookout;

/**
 * The fault daemon's handler for one control connection: clock speed and relayed messages.
 */
final class Gatekeeper implements Reception.Clerk {

    private final Gate gate;
    private Lookout.@Nullable Reader reader;

    private Gatekeeper(Gate gate) {
        this.gate = gate;
    }

    /**
 * Serves on the fault daemon's socket until the daemon exits.
 */
    static void open(Lodge lodge, Gate gate) throws IOException {
        Reception.open("relay-control", new LabSocket(lodge.path()).listen(), () -> new Gatekeeper(gate));
    }

    @Override
    public String answer(String question) throws IOException {
        if (question.equals(GateLine.NEWS)) {
            return Conversation.line(news());
        }
        try {
            return Conversation.line(
                    new GateLine.Answer(obey(question.split(" ", -1)), gate.state()));
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            return Reception.NOT_UNDERSTOOD;
        }
    }

    private boolean obey(String[] words) {
        switch (words[0]) {
            case GateLine.STATE -> {}
            case GateLine.PACE -> gate.set(Pace.valueOf(words[1]), nanos(words[2]));
            case GateLine.LEAP -> gate.leap(nanos(words[1]), Long.parseLong(words[2]));
            case GateLine.GO -> {
                return gate.go(Long.parseLong(words[1]));
            }
            case GateLine.LOSE -> {
                return gate.lose(Long.parseLong(words[1]));
            }
            default -> throw new IllegalArgumentException(words[0]);
        }
        return true;
    }

    private static Duration nanos(String word) {
        return Duration.ofNanos(Math.max(0, Long.parseLong(word)));
    }

    /**
 * The first update lists the messages that are already held.
 */
    private Lookout.News news() {
        if (reader != null) {
            return reader.news().forTheEye();
        }
        reader = gate.lookout().watch();
        return new Lookout.News(gate.state().held(), List.of());
    }

    @Override
    public void close() {
        if (reader != null) {
            reader.close();
        }
    }
}
