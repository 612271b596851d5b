package turtlelab.labctl.cli.time;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.common.text.Printable;
import turtlelab.labctl.render.TerminalTable;

/** A formatter of the nodes' roles, log tails and replication progress, as text or as JSON. */
record RaftStatePrinter(Map<String, RaftStatusReport> nodes) {
    private static final int TAIL_ENTRIES = 3;
    private static final int MAX_KEY_LENGTH = 12;

    List<String> lines() {
        if (nodes.isEmpty()) {
            return List.of();
        }
        var table = new TerminalTable("NODE", "ROLE", "TERM", "VOTE", "COMMIT", "LOG (INDEX/TERM KEY)");
        nodes.forEach((name, it) -> {
            var state = it.standing();
            table.row(
                    name,
                    state.office().label(),
                    Long.toString(state.term()),
                    state.vote().isEmpty() ? "-" : Printable.line(it.nameOf(state.vote())),
                    Long.toString(it.log().commit()),
                    tail(it.log()));
        });
        // Not cut to the terminal's width, which would hide the newest entries.
        var lines = new ArrayList<>(table.lines(Integer.MAX_VALUE));
        nodes.forEach((name, it) -> {
            if (!it.peers().isEmpty()) {
                lines.add("nextIndex/matchIndex at %s: %s".formatted(name, progress(it)));
            }
        });
        return lines;
    }

    /**
     * Equal indexes stand in one column. A log that ends before these columns shows its own end.
     */
    private String tail(RaftStatusReport.LogTail log) {
        long last =
                nodes.values().stream().mapToLong(it -> it.log().last()).max().orElse(0);
        long first = (log.last() > last - TAIL_ENTRIES ? last : log.last()) - TAIL_ENTRIES + 1;
        var line = new StringBuilder();
        for (var entry : log.entries()) {
            if (entry.index() >= first) {
                var text = entry(entry) + (entry.index() < log.last() ? "," : "");
                line.append(text).append(" ".repeat(width(entry.index()) + 2 - text.length()));
            }
        }
        return line.toString().stripTrailing();
    }

    private int width(long index) {
        return nodes.values().stream()
                .flatMap(it -> it.log().entries().stream())
                .filter(it -> it.index() == index)
                .mapToInt(it -> entry(it).length())
                .max()
                .orElse(0);
    }

    private static String entry(RaftStatusReport.LogLine entry) {
        var key = entry.key().length() > MAX_KEY_LENGTH ? entry.key().substring(0, MAX_KEY_LENGTH) + "…" : entry.key();
        return "%d/%d %s"
                .formatted(entry.index(), entry.term(), Printable.line(key))
                .strip();
    }

    private static String progress(RaftStatusReport leader) {
        return leader.peers().stream()
                .map(it -> "%s %d/%d".formatted(leader.nameOf(it.id()), it.next(), it.match()))
                .map(Printable::line)
                .sorted()
                .collect(Collectors.joining(", "));
    }

    void addTo(ArrayNode json) {
        nodes.forEach((name, report) -> fill(json.addObject().put("name", name), report));
    }

    private static void fill(ObjectNode json, RaftStatusReport report) {
        var state = report.standing();
        json.put("role", state.office().label())
                .put("term", state.term())
                .put("leader", report.nameOf(state.leader()))
                .put("vote", report.nameOf(state.vote()))
                .put("lastIndex", report.log().last())
                .put("commitIndex", report.log().commit());
        var log = json.putArray("log");
        for (var entry : report.log().entries()) {
            log.addObject()
                    .put("index", entry.index())
                    .put("term", entry.term())
                    .put("kind", entry.kind())
                    .put("key", entry.key());
        }
        var peers = json.putArray("peers");
        for (var peer : report.peers()) {
            peers.addObject()
                    .put("name", report.nameOf(peer.id()))
                    .put("nextIndex", peer.next())
                    .put("matchIndex", peer.match());
        }
    }
}
