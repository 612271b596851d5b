package turtlelab.node.oracle.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/**
 * One run of a sequence against both servers, until their responses differ. Single use.
 */
final class Play implements AutoCloseable {
    private static final Pattern NEAR_NOW = Pattern.compile("@([+-]\\d+)");

    /**
 * How long to wait for events that only one server has sent so far.
 */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /**
 * How long to wait at the end for extra events from either server.
 */
    private static final Duration LAST_WORD = Duration.ofMillis(30);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(5);

    private final Side etcd;
    private final Side turtled;
    private final String folder;
    private final WatchStream etcdsStream;
    private final WatchStream turtledsStream;
    private final List<V2Watch> etcdsWatches = new ArrayList<>();
    private final List<V2Watch> turtledsWatches = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private long compacted;
    private boolean isWatched;

    /**
 * The result.
 * @param played the number of requests sent
 * @param text those requests and the two differing responses
 */
    record Report(boolean differs, int played, String text) {}

    /**
     * @param folder of its v2 keys
     */
    Play(Side etcd, Side turtled, String folder) throws Exception {
        this.etcd = etcd;
        this.turtled = turtled;
        this.folder = folder;
        this.compacted = turtled.revision();
        this.etcdsStream = etcd.watchStream();
        this.turtledsStream = turtled.watchStream();
    }

    Report all(List<Request> sequence) throws Exception {
        lines.add("# from revision %d and v2 index %d".formatted(compacted, turtled.v2Index()));
        int played = 0;
        boolean alike = true;
        while (alike && played < sequence.size()) {
            alike = answerAlike(sequence.get(played++)) && watchesHearAlike();
        }
        alike = alike && endAlike();
        return new Report(!alike, played, String.join("\n", lines));
    }

    private boolean answerAlike(Request request) throws Exception {
        var body = resolved(request);
        lines.add(
                request.target()
                        + (request.door() == Request.Door.V2_WATCH ? " wait " : " ")
                        + body);
        return switch (request.door()) {
            case CALL -> call(request.target(), body);
            case WATCH_STREAM -> watch(body);
            case V2_KEYS -> {
                var words = request.target().split(" ", 2);
                var target = folder + words[1] + "?sorted=true&" + body;
                yield alike(etcd.keys(words[0], target), turtled.keys(words[0], target));
            }
            case V2_WATCH -> {
                var target = folder + request.target().split(" ", 2)[1] + "?wait=true&" + body;
                etcdsWatches.add(etcd.v2Watch(target));
                turtledsWatches.add(turtled.v2Watch(target));
                yield true;
            }
        };
    }

    /** No watch starts at the compacted revision: etcd may have forgotten a deletion in it. */
    private String resolved(Request request) throws Exception {
        var body = request.body();
        if (!body.contains("@")) {
            return body;
        }
        long now = request.door().isV2() ? turtled.v2Index() : turtled.revision();
        long avoided = request.door() == Request.Door.WATCH_STREAM ? compacted : 0;
        return NEAR_NOW.matcher(body)
                .replaceAll(
                        near -> {
                            long meant = Math.max(1, now + Long.parseLong(near.group(1)));
                            return Long.toString(meant == avoided ? meant + 1 : meant);
                        });
    }

    private boolean call(String call, String body) throws Exception {
        var etcds = etcd.call(call, body);
        if (call.equals("KV/Compact") && etcds.startsWith("{")) {
            compacted = Long.parseLong(body.substring(body.lastIndexOf(' ') + 1));
        }
        return alike(etcds, turtled.call(call, body));
    }

    private boolean watch(String body) throws Exception {
        isWatched = true;
        etcdsStream.send(body);
        turtledsStream.send(body);
        // etcd syncs watchers ten times a second; a compaction before that would cancel the watch.
        return watchesHearAlike() && (!body.contains("start_revision") || soon(etcd::hasCaughtUp));
    }

    private boolean watchesHearAlike() throws Exception {
        if (!isWatched) {
            return true;
        }
        var turtleds = turtledsStream.hearAll();
        return alike(etcdsStream.hear(turtleds.size(), PATIENCE), turtleds);
    }

    private boolean endAlike() throws Exception {
        if (!isWatched && etcdsWatches.isEmpty()) {
            return true;
        }
        if (!alike(etcdsStream.hear(1, LAST_WORD), List.of())) {
            return false;
        }
        for (int i = 0; i < etcdsWatches.size(); i++) {
            var etcds = etcdsWatches.get(i);
            var turtleds = turtledsWatches.get(i);
            if (!soon(() -> etcds.heard().equals(turtleds.heard()))) {
                lines.add("# what v2 watch number " + (i + 1) + " has heard");
                return alike(etcds.heard(), turtleds.heard());
            }
        }
        return true;
    }

    private boolean alike(Object etcds, Object turtleds) {
        if (!etcds.equals(turtleds)) {
            lines.add("---- etcd\n" + etcds + "\n---- turtled\n" + turtleds);
        }
        return etcds.equals(turtleds);
    }

    private static boolean soon(Callable<Boolean> claim) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!claim.call()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
        return true;
    }

    @Override
    public void close() {
        etcdsStream.close();
        turtledsStream.close();
        etcdsWatches.forEach(V2Watch::close);
        turtledsWatches.forEach(V2Watch::close);
    }
}
