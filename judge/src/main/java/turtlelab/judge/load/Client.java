package turtlelab.judge.load;

import java.time.Duration;
import java.util.random.RandomGenerator;
import turtlelab.judge.history.Line;
import turtlelab.judge.history.Reply;
import turtlelab.judge.history.Request;
import turtlelab.judge.member.Member;

/**
 * A single-threaded client of one member. It sends each request once, and records it.
 */
final class Client {

    private static final Duration AFTER_TROUBLE = Duration.ofMillis(50);

    private final Member member;
    private final Journal journal;
    private final RandomGenerator chance;
    private int number;
    private long values;

    Client(Member member, Journal journal, RandomGenerator chance) {
        this.member = member;
        this.journal = journal;
        this.chance = chance;
        this.number = journal.newClient();
    }

    Reply send(Request request) throws InterruptedException {
        long at = journal.now();
        var reply = member.send(request);
        journal.write(new Line.Operation(number, member.name(), at, journal.now(), request, reply));
        if (reply.outcome() == Reply.Outcome.UNKNOWN) {
            number = journal.newClient(); // the old client's request may stay in flight forever
        }
        if (!reply.answered()) {
            pause(AFTER_TROUBLE);
        }
        return reply;
    }

    /**
 * A value that has never been written.
 */
    String newValue() {
        return number + "." + ++values;
    }

    long newLease() {
        return chance.nextLong(1, 1L << 48);
    }

    /**
 * A random number below {@code count}.
 */
    int pick(int count) {
        return chance.nextInt(count);
    }

    void pause(Duration length) throws InterruptedException {
        journal.pause(length);
    }
}
