package turtlelab.classroom.page;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import turtlelab.classroom.hand.Hands;
import turtlelab.classroom.journal.Feed;
import turtlelab.classroom.web.Site;

/**
 * An HTTP server for the live view of one lab and its actions.
 */
public final class ViewServer implements AutoCloseable {
    private final Site site;
    private final Readers readers;

    private ViewServer(Site site, Readers readers) {
        this.site = site;
        this.readers = readers;
    }

    /**
 * Starts listening; port 0 picks a free one.
 * @throws IOException if it cannot listen; the message names the fix
 */
    public static ViewServer start(InetSocketAddress where, Feed feed, Hands hands)
            throws IOException {
        return start(where, new Readers(feed, InstantSource.system()), hands, Site.PATIENCE);
    }

    static ViewServer start(
            InetSocketAddress where, Readers readers, Hands hands, Duration patience)
            throws IOException {
        var deeds = new Deeds(hands);
        var site =
                Site.start(
                        where,
                        "page",
                        patience,
                        routes -> {
                            routes.read("/events", readers::serve);
                            routes.change("/what-if", deeds::whatIf);
                            routes.change("/do", deeds::perform);
                        });
        return new ViewServer(site, readers);
    }

    /** What a browser opens, with the token behind {@code #}. */
    public URI address() {
        return site.address();
    }

    /**
 * The time since the last reader left; zero while one is connected.
 */
    public Duration unread() {
        return readers.unread();
    }

    @Override
    public void close() {
        site.close();
    }
}
