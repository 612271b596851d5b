package turtlelab.node.differential;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A recorded session: blocks of a request, a line of dashes, and real etcd's response. A
 * deliberately different response of ours follows {@code ---- turtled: REASON}; the reason is the
 * beginning of a cell in {@code docs/reference/differences-from-etcd.md}, or {@link #AS_3_5}.
 */
record OracleScript(List<Block> blocks) {
    /** The reason for a response in which only the recorded etcd 3.4 differs. */
    static final String AS_3_5 = "as 3.5";

    private static final String DASHES = "----";
    private static final String OURS = "---- turtled: ";

    /** Marks a request that would crash etcd and is not sent to it. */
    private static final String CRASHES = "(the process ends)";

    /** A deliberate difference from etcd. */
    record Difference(String reason, String response) {}

    /** One request and its expected response. */
    record Block(List<String> request, String etcds, Optional<Difference> difference) {
        String expected(boolean ofEtcd) {
            return ofEtcd ? etcds : difference.map(Difference::response).orElse(etcds);
        }

        String shown(String response) {
            return String.join("\n", request) + "\n" + DASHES + "\n" + response + "\n";
        }
    }

    /** A server under test: takes a request's lines and returns the response. */
    interface Responder {
        String response(List<String> request) throws Exception;
    }

    static OracleScript parse(String text) {
        var blocks = new ArrayList<Block>();
        for (var block : text.strip().split("\n\n+", -1)) {
            var lines = block.lines().filter(line -> !line.startsWith("#")).toList();
            if (!lines.isEmpty()) {
                blocks.add(block(lines));
            }
        }
        return new OracleScript(blocks);
    }

    private static Block block(List<String> lines) {
        int dashes = lines.contains(DASHES) ? lines.indexOf(DASHES) : lines.size();
        int ours = dashes;
        while (ours < lines.size() && !lines.get(ours).startsWith(OURS)) {
            ours++;
        }
        var etcds = joined(lines.subList(Math.min(dashes + 1, ours), ours));
        if (ours == lines.size()) {
            return new Block(lines.subList(0, dashes), etcds, Optional.empty());
        }
        var reason = lines.get(ours).substring(OURS.length());
        var response = joined(lines.subList(ours + 1, lines.size()));
        return new Block(lines.subList(0, dashes), etcds, Optional.of(new Difference(reason, response)));
    }

    /** The actual responses, block by block. */
    List<String> play(Responder responder, boolean isEtcd) throws Exception {
        var played = new ArrayList<String>();
        for (var block : blocks) {
            var spared = isEtcd && block.etcds.equals(CRASHES);
            played.add(block.shown(spared ? CRASHES : responder.response(block.request)));
        }
        return played;
    }

    /** The played blocks that match neither of the script's responses. */
    List<String> unknownResponses(List<String> played) {
        var unknown = new ArrayList<String>();
        for (int i = 0; i < blocks.size(); i++) {
            var block = blocks.get(i);
            if (!List.of(block.shown(block.expected(true)), block.shown(block.expected(false)))
                    .contains(played.get(i))) {
                unknown.add(played.get(i));
            }
        }
        return unknown;
    }

    /** The blocks that etcd 3.5 played as ours despite a documented difference, or the reverse. */
    List<String> wrongReasons(List<String> played) {
        var wrong = new ArrayList<String>();
        for (int i = 0; i < blocks.size(); i++) {
            var block = blocks.get(i);
            boolean isOurs = played.get(i).equals(block.shown(block.expected(false)));
            if (block.difference()
                    .filter(it -> it.reason().equals(AS_3_5) != isOurs)
                    .isPresent()) {
                wrong.add(played.get(i));
            }
        }
        return wrong;
    }

    /** Where the blocks that were played differ from the script. */
    List<String> mismatches(List<String> played, boolean isEtcd) {
        var mismatches = new ArrayList<String>();
        for (int i = 0; i < blocks.size(); i++) {
            var expected = blocks.get(i).shown(blocks.get(i).expected(isEtcd));
            if (!played.get(i).equals(expected)) {
                mismatches.add(expected + "but was\n" + played.get(i));
            }
        }
        return mismatches;
    }

    /**
     * Rewrites a script with etcd's new responses.
     *
     * @param text the current script, with its comments
     */
    static String recorded(String text, List<String> responses) {
        var next = responses.iterator();
        return Arrays.stream(text.strip().split("\n\n+", -1))
                        .map(block -> rewritten(block, next))
                        .collect(Collectors.joining("\n\n"))
                + "\n";
    }

    private static String rewritten(String block, Iterator<String> responses) {
        var lines = block.lines().toList();
        if (lines.stream().allMatch(line -> line.startsWith("#"))) {
            return block;
        }
        var comments = lines.stream().filter(line -> line.startsWith("#")).toList();
        int ours = block.indexOf("\n" + OURS);
        return (comments.isEmpty() ? "" : joined(comments) + "\n")
                + responses.next().stripTrailing()
                + (ours < 0 ? "" : block.substring(ours));
    }

    private static String joined(List<String> lines) {
        return String.join("\n", lines);
    }
}
