package turtlelab.classroom.lesson.observe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import turtlelab.classroom.lesson.check.LabFact;
import turtlelab.classroom.lesson.check.ServedRequest;
import turtlelab.common.base.InParallel;
import turtlelab.common.base.Json;
import turtlelab.common.text.AtomicFile;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.LogCursor;

/**
 * A reader of what the nodes have logged since its last call, in any process. At debug level both
 * engines log each request, so a lesson sees the requests of every client.
 *
 * @param cursors a file with a hash of the last lines that were read from each node
 */
record NodeLogReader(Path cursors) {
    private static final int MAX_LINES = 3000;
    private static final int FIRST_READ_BYTES = 1 << 20;
    private static final int MAX_READ_BYTES = 16 << 20;
    private static final int MAX_REQUESTS = 100;

    private static final Set<String> MONITORING =
            Set.of("Status", "MemberList", "Alarm", "Authenticate", "LeaseLeases", "LeaseTimeToLive");

    /** The new lines of each node. */
    record NewLines(Map<String, List<String>> byNode) {
        static final NewLines NONE = new NewLines(Map.of());

        /** The latest requests of clients, in the order of their arrival. */
        List<ServedRequest> requests() {
            var all = new ArrayList<Map.Entry<String, ServedRequest>>();
            byNode.forEach((node, lines) -> lines.stream()
                    .filter(it -> it.contains("request stats") && it.contains("{"))
                    .map(it -> Json.read(it.substring(it.indexOf('{'))))
                    .filter(it -> it.has("response type"))
                    .forEach(it -> all.add(Map.entry(it.path("start time").asText(), request(node, it)))));
            var requests = all.stream()
                    .sorted(Map.Entry.comparingByKey())
                    .map(Map.Entry::getValue)
                    .filter(it -> !MONITORING.contains(it.method()) && !LiveLabReader.isOwn(it))
                    .toList();
            return requests.subList(Math.max(0, requests.size() - MAX_REQUESTS), requests.size());
        }

        /** A fact for each node that has logged one of these texts. */
        Map<String, String> facts(List<String> texts) {
            var facts = new HashMap<String, String>();
            byNode.forEach((node, lines) -> texts.stream()
                    .filter(text -> lines.stream().anyMatch(it -> it.contains(text)))
                    .forEach(text -> facts.put(LabFact.LOGGED.key(node, text), "yes")));
            return facts;
        }
    }

    private static ServedRequest request(String node, JsonNode stats) {
        return new ServedRequest(
                node,
                stats.path("response type").asText().replaceFirst(".*/", ""),
                stats.path("response size").asLong() > 0,
                stats.path("request content").asText());
    }

    /** Whether the logs are files on this host, and not kept by a container's runtime or a machine's journal. */
    static boolean hasLogFiles(LiveLab lab) {
        return !lab.driver().hasInstalledDaemon();
    }

    /** The last complete lines of a file. Starting {@code tail} would cost more than the rest of a check. */
    static List<String> readTail(Path log) {
        for (int bytes = FIRST_READ_BYTES; ; bytes *= 4) {
            try (var in = Files.newInputStream(log)) {
                long start = Math.max(0, Files.size(log) - bytes);
                in.skipNBytes(start);
                var text = new String(in.readNBytes(bytes), UTF_8);
                var lines = text.substring(0, text.lastIndexOf('\n') + 1)
                        .lines()
                        .skip(start == 0 ? 0 : 1)
                        .toList();
                if (start == 0 || lines.size() >= MAX_LINES || bytes >= MAX_READ_BYTES) {
                    return lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size());
                }
            } catch (NoSuchFileException | EOFException _) { // the node has never run, or its log is being emptied
                return List.of();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** What is done with the new lines. */
    interface LinesHandler<T> {
        T handle(NewLines lines) throws InterruptedException;
    }

    /** The cursors advance only once the lines are handled, so that a slow or killed reader loses none. */
    <T> T read(LiveLab lab, LinesHandler<T> handler) throws InterruptedException, IOException {
        var nodes = lab.spec().nodes();
        var tails = hasLogFiles(lab)
                ? nodes.stream()
                        .map(it -> readTail(lab.driver().location(it).log().onHost()))
                        .toList()
                : InParallel.map(nodes, it -> lab.lastLogLines(it, MAX_LINES));
        var before = Json.read(Files.exists(cursors) ? Files.readString(cursors) : "{}");
        var after = new HashMap<String, Integer>();
        var lines = new HashMap<String, List<String>>();
        for (int i = 0; i < nodes.size(); i++) {
            var name = nodes.get(i).name();
            var tail = tails.get(i);
            lines.put(name, new LogCursor(before.path(name).asInt()).newLines(tail));
            after.put(
                    name,
                    tail.isEmpty()
                            ? before.path(name).asInt()
                            : LogCursor.after(tail).hash());
        }
        var result = handler.handle(new NewLines(lines));
        AtomicFile.writePrivately(cursors, Json.write(after));
        return result;
    }
}
