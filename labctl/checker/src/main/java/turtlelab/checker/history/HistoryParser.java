package turtlelab.checker.history;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjIntConsumer;

/**
 * A parser that decodes batches of lines on all CPUs, since parsing dominates the cost, and
 * delivers them in order.
 */
final class HistoryParser {

    private static final int BATCH_BYTES = 128 << 10;
    private static final int MAX_IN_FLIGHT = 6;

    private final Path file;
    private final ObjIntConsumer<HistoryLine> reader;
    private final Deque<Batch> inFlight = new ArrayDeque<>();
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private List<Integer> numbers = new ArrayList<>();

    private record Batch(List<Integer> numbers, CompletableFuture<List<HistoryLine>> lines) {}

    HistoryParser(Path file, ObjIntConsumer<HistoryLine> reader) {
        this.file = file;
        this.reader = reader;
    }

    /** Adds a line whose checksum has been verified. */
    void add(int number, byte[] bytes, int from, int to) throws HistoryFile.CorruptException {
        numbers.add(number);
        text.write(bytes, from, to - from - RunningChecksum.LENGTH);
        text.write('}');
        if (text.size() >= BATCH_BYTES) {
            submit(MAX_IN_FLIGHT);
        }
    }

    void finish() throws HistoryFile.CorruptException {
        submit(0);
    }

    private void submit(int maxPending) throws HistoryFile.CorruptException {
        var bytes = text.toByteArray();
        inFlight.add(new Batch(numbers, CompletableFuture.supplyAsync(() -> parse(bytes), Thread::startVirtualThread)));
        text.reset();
        numbers = new ArrayList<>();
        while (inFlight.size() > maxPending) {
            deliver(inFlight.remove());
        }
    }

    private void deliver(Batch batch) throws HistoryFile.CorruptException {
        var lines = batch.lines().join().iterator();
        for (int number : batch.numbers()) {
            if (!lines.hasNext()) {
                throw new HistoryFile.CorruptException(file, number, "not a valid history line");
            }
            reader.accept(lines.next(), number);
        }
    }

    /** Parses up to the first invalid line. */
    private static List<HistoryLine> parse(byte[] bytes) {
        var lines = new ArrayList<HistoryLine>();
        try (var each = HistoryJson.READER.<HistoryLine>readValues(bytes)) {
            return each.readAll(lines);
        } catch (IOException _) {
            return lines;
        }
    }
}
