package turtlelab.node.differential.random;

import static turtlelab.common.fixture.Eventually.eventually;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import turtlelab.common.base.TestTimeouts;

/** One run of a sequence against both servers, until their responses differ. Single use. */
final class SequenceRun implements AutoCloseable {
    private static final Pattern NEAR_NOW = Pattern.compile("@([+-]\\d+)");

    /** How long to wait for events that only one server has sent so far. */
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(10);

    /** How long to wait at the end for extra events from either server. */
    private static final Duration FINAL_WAIT = Duration.ofMillis(30);

    private static final Pattern START_REVISION = Pattern.compile("start_revision: (\\d+)");
    private static final String FILLER = "key: \"ab\" value: \"filler\"";

    private final ComparedServer etcd;
    private final ComparedServer turtled;
    private final String folder;
    private final V3WatchRecorder etcdsStream;
    private final V3WatchRecorder turtledsStream;
    private final List<V2WatchRecorder> etcdsWatches = new ArrayList<>();
    private final List<V2WatchRecorder> turtledsWatches = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private long compacted;
    private boolean isWatched;

    /**
     * The result.
     *
     * @param played the number of requests sent
     * @param text those requests and the two differing responses
     */
    record Report(boolean differs, int played, String text) {}

    /**
     * @param folder of its v2 keys
     */
    SequenceRun(ComparedServer etcd, ComparedServer turtled, String folder) throws Exception {
        this.etcd = etcd;
        this.turtled = turtled;
        this.folder = folder;
        this.compacted = turtled.revision();
        this.etcdsStream = etcd.watchStream();
        this.turtledsStream = turtled.watchStream();
    }

    Report all(List<RandomRequest> sequence) throws Exception {
        lines.add("# from revision %d and v2 index %d".formatted(compacted, turtled.v2Index()));
        int played = 0;
        boolean match = true;
        while (match && played < sequence.size()) {
            match = responsesMatch(sequence.get(played++)) && watchEventsMatch();
        }
        match = match && matchAtEnd();
        return new Report(!match, played, String.join("\n", lines));
    }

    private boolean responsesMatch(RandomRequest request) throws Exception {
        var body = resolved(request);
        lines.add(request.target() + (request.api() == RandomRequest.Api.V2_WATCH ? " wait " : " ") + body);
        return switch (request.api()) {
            case CALL -> call(request.target(), body);
            case WATCH_STREAM -> watch(body);
            case V2_KEYS -> {
                var words = request.target().split(" ", 2);
                var target = folder + words[1] + "?sorted=true&" + body;
                yield match(etcd.keys(words[0], target), turtled.keys(words[0], target));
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
    private String resolved(RandomRequest request) throws Exception {
        var body = request.body();
        if (!body.contains("@")) {
            return body;
        }
        long now = request.api().isV2() ? turtled.v2Index() : turtled.revision();
        long avoided = request.api() == RandomRequest.Api.WATCH_STREAM ? compacted : 0;
        return NEAR_NOW.matcher(body).replaceAll(near -> {
            long meant = Math.max(1, now + Long.parseLong(near.group(1)));
            return Long.toString(meant == avoided ? meant + 1 : meant);
        });
    }

    private boolean call(String call, String body) throws Exception {
        var etcds = etcd.call(call, body);
        if (call.equals("KV/Compact") && etcds.startsWith("{")) {
            compacted = Long.parseLong(body.substring(body.lastIndexOf(' ') + 1));
        }
        return match(etcds, turtled.call(call, body));
    }

    private boolean watch(String body) throws Exception {
        isWatched = true;
        etcdsStream.send(body);
        turtledsStream.send(body);
        // etcd syncs watchers ten times a second; a compaction before that would cancel the watch.
        return reachStartRevision(body)
                && watchEventsMatch()
                && (!body.contains("start_revision") || happens("etcd has synced its watchers", etcd::hasCaughtUp));
    }

    /** Like etcd 3.5, turtled reports no progress before that, and the comparison needs it. */
    private boolean reachStartRevision(String watch) throws Exception {
        var start = START_REVISION.matcher(watch);
        long first = start.find() ? Long.parseLong(start.group(1)) : 0;
        while (turtled.revision() < first - 1) {
            lines.add("KV/Put " + FILLER);
            if (!call("KV/Put", FILLER)) {
                return false;
            }
        }
        return true;
    }

    private boolean watchEventsMatch() throws Exception {
        if (!isWatched) {
            return true;
        }
        var turtleds = turtledsStream.receiveAll();
        return match(etcdsStream.receive(turtleds.size(), TIMEOUT), turtleds);
    }

    private boolean matchAtEnd() throws Exception {
        if (!isWatched && etcdsWatches.isEmpty()) {
            return true;
        }
        if (!match(etcdsStream.receive(1, FINAL_WAIT), List.of())) {
            return false;
        }
        for (int i = 0; i < etcdsWatches.size(); i++) {
            var etcds = etcdsWatches.get(i);
            var turtleds = turtledsWatches.get(i);
            if (!happens(
                    "both v2 watches have the same events",
                    () -> etcds.received().equals(turtleds.received()))) {
                lines.add("# what v2 watch number " + (i + 1) + " has heard");
                return match(etcds.received(), turtleds.received());
            }
        }
        return true;
    }

    private boolean match(Object etcds, Object turtleds) {
        if (!etcds.equals(turtleds)) {
            lines.add("---- etcd\n" + etcds + "\n---- turtled\n" + turtleds);
        }
        return etcds.equals(turtleds);
    }

    /** A timeout is a difference between the servers, which the caller reports and shrinks. */
    private static boolean happens(String what, Callable<Boolean> condition) {
        try {
            return eventually(what, TIMEOUT, condition, Boolean::booleanValue);
        } catch (AssertionError timeout) {
            if (timeout.getCause() != null) {
                throw timeout;
            }
            return false;
        }
    }

    @Override
    public void close() {
        etcdsStream.close();
        turtledsStream.close();
        etcdsWatches.forEach(V2WatchRecorder::close);
        turtledsWatches.forEach(V2WatchRecorder::close);
    }
}
