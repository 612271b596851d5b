package turtlelab.join.hardship;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * The server of a {@link LabSocket}. The first request of each connection is handled in accept order; later ones are handled on a thread per connection.
 */
public final class Reception {

    /**
 * The response to an invalid request.
 */
    public static final String NOT_UNDERSTOOD = "not understood";

    private static final Duration FIRST_WORD = Duration.ofSeconds(5);
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final int MOST_CALLERS = 32;
    private static final int MOST_FAILURES = 100;

    private final String name;
    private final Supplier<Clerk> clerks;
    private final Semaphore seats = new Semaphore(MOST_CALLERS);

    /**
 * A handler for one connection, which is closed with it.
 */
    public interface Clerk extends AutoCloseable {
        String answer(String question) throws IOException;

        @Override
        default void close() {}
    }

    private Reception(String name, Supplier<Clerk> clerks) {
        this.name = name;
        this.clerks = clerks;
    }

    /** Serves on threads of this name until the socket is closed, or the process ends. */
    public static void open(String name, ServerSocketChannel server, Supplier<Clerk> clerks) {
        var reception = new Reception(name, clerks);
        Thread.ofPlatform().daemon().name(name).start(() -> reception.acceptAll(server));
    }

    private void acceptAll(ServerSocketChannel server) {
        for (int failures = 0; failures < MOST_FAILURES; ) {
            try {
                var caller = server.accept();
                failures = 0;
                greet(new Conversation(caller), clerks.get());
            } catch (IOException _) { // one client's failure, unless it keeps happening
                failures++;
            }
        }
    }

    private void greet(Conversation caller, Clerk clerk) throws IOException {
        boolean stays = false;
        try {
            caller.say(clerk.answer(caller.hear(FIRST_WORD)));
            stays = seats.tryAcquire();
        } finally {
            if (stays) {
                Thread.ofPlatform().daemon().name(name).start(() -> serve(caller, clerk));
            } else {
                clerk.close();
                caller.close();
            }
        }
    }

    private void serve(Conversation caller, Clerk clerk) {
        try (caller;
                clerk) {
            while (true) {
                caller.say(clerk.answer(caller.hear(IDLE)));
            }
        } catch (IOException _) { // the client has disconnected
            return;
        } finally {
            seats.release();
        }
    }
}
