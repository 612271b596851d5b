package turtlelab.classroom.page;

import io.javalin.http.Context;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import turtlelab.classroom.web.WebException;
import turtlelab.classroom.web.WebToken;

/**
 * The links at which a browser opens the HTML reports of the command box. A new tab cannot send the page's token, so
 * each link has a secret of its own. A report runs in a sandbox, where it reaches neither that token nor the network.
 */
final class ReportLinks {
    static final String PATH = "/report";

    private static final int MAX_LINKS = 1000;
    private static final String SANDBOX =
            "sandbox allow-scripts; default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'";

    private final SequencedMap<String, Path> files = new LinkedHashMap<>();

    synchronized String create(Path report) {
        var secret = WebToken.generate().text();
        files.put(secret, report);
        if (files.size() > MAX_LINKS) {
            files.pollFirstEntry();
        }
        return PATH + "?" + secret;
    }

    void send(Context http) throws IOException {
        var file = find(String.valueOf(http.queryString()))
                .filter(Files::exists)
                .orElseThrow(() ->
                        new WebException(404, "This link has expired. Open the report from the command box again."));
        http.res().setHeader("Content-Security-Policy", SANDBOX);
        http.contentType("text/html; charset=utf-8").result(Files.newInputStream(file));
    }

    private synchronized Optional<Path> find(String secret) {
        return Optional.ofNullable(files.get(secret));
    }
}
