package turtlelab.classroom.web;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * What a server shows, and how it is reached.
 *
 * @param pages the resource of each page by its path; the files in their folders are served too
 * @param publicUrl the origin at which browsers reach it through a proxy or a DNS name
 * @param tokenCheck replaces the server's own token, also for reading; throws {@link WebException}
 */
public record WebSite(
        Map<String, String> pages,
        Optional<SSLContext> tls,
        Optional<URI> publicUrl,
        Optional<Consumer<String>> tokenCheck) {
    /** One page over plain HTTP, with the server's own token. */
    public static WebSite of(String folder) {
        return new WebSite(
                Map.of("/", "/" + folder + "/index.html"), Optional.empty(), Optional.empty(), Optional.empty());
    }

    String scheme() {
        return tls.isPresent() ? "https" : "http";
    }
}
