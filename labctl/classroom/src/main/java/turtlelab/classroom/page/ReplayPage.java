package turtlelab.classroom.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.classroom.event.EventJson;
import turtlelab.classroom.event.TimedEvent;
import turtlelab.common.base.Json;

/**
 * A writer of a recorded run as one HTML file. The page's own modules become {@code data:} URLs in
 * an import map, and the file's content security policy lets it contact nothing.
 */
public final class ReplayPage {
    private static final Pattern IMPORT = Pattern.compile("(?m)^((?:import .*|}) from \")(\\.[^\"]+)\";$");
    private static final Pattern STYLE = Pattern.compile("<link rel=\"stylesheet\" href=\"([^\"]+)\">");
    private static final String MAIN = "/page/replay-main.js";

    private ReplayPage() {}

    public static String render(List<TimedEvent> events) throws IOException {
        var html = read("/page/replay.html");
        var css = new StringBuilder();
        for (var link : STYLE.matcher(html).results().toList()) {
            css.append(read(link.group(1)));
        }
        var modules = new TreeMap<String, String>();
        addModule(MAIN, modules);
        var imports = Json.write(Map.of("imports", modules));
        // Only a '<' could end the script element, and JSON has it in strings alone.
        var data = events.stream()
                .map(EventJson::write)
                .collect(Collectors.joining(",\n", "[", "]"))
                .replace("<", "\\u003c");
        var head = """
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; base-uri 'none'; \
form-action 'none'; script-src data: '%s'; style-src '%s'">
<style>%s</style>
<script type="importmap">%s</script>
<script type="application/json" id="events">%s</script>
<script type="module" src="%s"></script>
</head>\
""".formatted(hash(imports), hash(css.toString()), css, imports, data, modules.get(name(MAIN)));
        return STYLE.matcher(html).replaceAll("").replace("</head>", head);
    }

    private static void addModule(String path, Map<String, String> modules) throws IOException {
        if (modules.putIfAbsent(name(path), "") != null) {
            return;
        }
        var source = read(path);
        UnaryOperator<String> resolve = it -> URI.create(path).resolve(it).getPath();
        for (var found : IMPORT.matcher(source).results().toList()) {
            addModule(resolve.apply(found.group(2)), modules);
        }
        var linked = IMPORT.matcher(source).replaceAll(it -> "$1" + name(resolve.apply(it.group(2))) + "\";");
        modules.put(
                name(path),
                "data:text/javascript;charset=utf-8;base64,"
                        + Base64.getEncoder().encodeToString(linked.getBytes(UTF_8)));
    }

    /** A bare name, since nothing can be relative to a {@code data:} URL. */
    private static String name(String path) {
        return "turtlelab" + path;
    }

    private static String hash(String text) {
        try {
            return "sha256-"
                    + Base64.getEncoder()
                            .encodeToString(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static String read(String path) throws IOException {
        try (var file = ReplayPage.class.getResourceAsStream("/turtlelab/classroom" + path)) {
            return new String(Objects.requireNonNull(file, path).readAllBytes(), UTF_8);
        }
    }
}
