package turtlelab.classroom.lesson.observe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.base.Clock;
import turtlelab.labctl.lab.LiveLab;

/**
 * The wait between two checks of a lesson. Most of what a step checks is signalled. This class adds the rest: values
 * that change with time alone, and requests that leave only a line in a node's log. Not thread-safe.
 */
public final class CheckTrigger {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_NEW_BYTES = 256 << 10;

    /** The checks whose values can change without a change of Raft's state or of the lab's files. */
    private static final Set<CheckKeyword> UNSIGNALLED = EnumSet.of(
            CheckKeyword.WRITE_MS,
            CheckKeyword.V2_TTL,
            CheckKeyword.METRIC,
            CheckKeyword.DEFRAGMENTED,
            CheckKeyword.SNAPSHOTS,
            CheckKeyword.CERTIFICATE_DAYS,
            CheckKeyword.CONFIGMAP,
            CheckKeyword.INCIDENT,
            CheckKeyword.ORDER_MS,
            CheckKeyword.MISSING_ORDERS,
            CheckKeyword.PRICE);

    private final ChangeWaiter waiter;
    private final Map<Path, Long> offsets = new HashMap<>();

    public CheckTrigger(ChangeSignal changes, Clock time) {
        waiter = new ChangeWaiter(changes, time);
    }

    /** Waits while no step is open. */
    public void awaitChange() throws InterruptedException {
        waiter.await(INTERVAL, ChangeWaiter.RESYNC_INTERVAL);
    }

    /** Waits until this unmet step may have been met. */
    public void awaitProgress(Lesson lesson, int step, LiveLab lab) throws InterruptedException {
        var nodes = lab.spec().nodes();
        var texts = lesson.values(CheckKeyword.LOGGED);
        boolean needsLogs = lesson.gradesRequests() || !texts.isEmpty();
        if (needsPolling(lesson.step(step)) || (needsLogs && !NodeLogReader.hasLogFiles(lab))) {
            waiter.await(INTERVAL, INTERVAL);
        } else if (needsLogs) {
            var logs = nodes.stream()
                    .map(it -> lab.driver().location(it).log().onHost())
                    .toList();
            waiter.await(INTERVAL, ChangeWaiter.RESYNC_INTERVAL, () -> hasNews(logs, texts));
        } else {
            awaitChange();
        }
    }

    static boolean needsPolling(LessonStep step) {
        return step.clauses().flatMap(it -> it.values().keySet().stream()).anyMatch(UNSIGNALLED::contains);
    }

    /** Whether a client's request or one of the texts was logged since the last call. A check's own do not count. */
    boolean hasNews(List<Path> logs, List<String> texts) {
        boolean hasNews = false;
        for (var log : logs) {
            long end = log.toFile().length();
            long start = offsets.getOrDefault(log, 0L);
            offsets.put(log, end);
            hasNews |= end != start && hasNews(log, start, end, texts);
        }
        return hasNews;
    }

    /** In doubt there is news, which only costs a check. */
    private boolean hasNews(Path log, long start, long end, List<String> texts) {
        if (end < start || end - start > MAX_NEW_BYTES) {
            return true;
        }
        try (var in = Files.newInputStream(log)) {
            in.skipNBytes(start);
            var bytes = in.readNBytes((int) (end - start));
            int length = bytes.length;
            while (length > 0 && bytes[length - 1] != '\n') { // an incomplete line is read again
                length--;
            }
            offsets.put(log, start + length);
            var lines = new NodeLogReader.NewLines(
                    Map.of("", new String(bytes, 0, length, UTF_8).lines().toList()));
            return !lines.requests().isEmpty() || !lines.facts(texts).isEmpty();
        } catch (IOException _) {
            return true;
        }
    }
}
