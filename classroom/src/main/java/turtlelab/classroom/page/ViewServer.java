package turtlelab.classroom.page;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import turtlelab.classroom.hand.Hands;
import turtlelab.classroom.journal.Feed;
import turtlelab.classroom.web.Site;

/** Serves the picture of one lab to browsers, and does what they ask for. */
public final class ViewServer implements AutoCloseable {
    private final Site site;
    private final Readers readers;

    private ViewServer(Site site, Readers readers) {
        this.site = site;
        this.readers = readers;
    }

    /**
     * Listens, on any free port if that is 0.
     *
     * @throws IOException with a sentence that names the cure, if it cannot listen there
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

    /** For how long nobody has been looking; zero while somebody is. */
    public Duration unread() {
        return readers.unread();
    }

    @Override
    public void close() {
        site.close();
    }
}
