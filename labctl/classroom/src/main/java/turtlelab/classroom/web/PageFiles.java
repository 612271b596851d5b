package turtlelab.classroom.web;

import io.javalin.http.Context;
import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;

/** The files of a site's pages and those that all share; no other resource is reached. */
record PageFiles(Map<String, String> pages) {
    private static final String ROOT = "/turtlelab/classroom";
    private static final Pattern PATH = Pattern.compile("/([a-z]+)/[a-z0-9/-]{1,80}\\.(html|css|js|svg)");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    void send(Context http) throws IOException {
        var path = pages.getOrDefault(http.path(), http.path());
        var parts = PATH.matcher(path);
        if (!parts.matches() || !isServed(parts.group(1))) {
            throw missing();
        }
        try (var file = PageFiles.class.getResourceAsStream(ROOT + path)) {
            if (file == null) {
                throw missing();
            }
            http.contentType(TYPES.getOrDefault(parts.group(2), SecurityHeaders.TEXT))
                    .result(file.readAllBytes());
        }
    }

    private boolean isServed(String folder) {
        return folder.equals("web") || pages.values().stream().anyMatch(it -> it.startsWith("/" + folder + "/"));
    }

    private static WebException missing() {
        return new WebException(404, "There is nothing here; the page is at /.");
    }
}
