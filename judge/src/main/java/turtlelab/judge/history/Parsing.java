package turtlelab.judge.history;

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
 * A parser that decodes batches of lines on all CPUs, since parsing dominates the cost, and delivers them in order.
 */
final class Parsing {

    private static final int BATCH_BYTES = 128 << 10;
    private static final int MOST_UNDER_WAY = 6;

    private final Path file;
    private final ObjIntConsumer<Line> reader;
    private final Deque<Batch> underWay = new ArrayDeque<>();
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private List<Integer> numbers = new ArrayList<>();

    private record Batch(List<Integer> numbers, CompletableFuture<List<Line>> lines) {}

    Parsing(Path file, ObjIntConsumer<Line> reader) {
        this.file = file;
        this.reader = reader;
    }

    /**
 * Adds a line whose checksum has been verified.
 */
    void add(int number, byte[] bytes, int from, int to) throws HistoryFile.Damaged {
        numbers.add(number);
        text.write(bytes, from, to - from - Seal.LENGTH);
        text.write('}');
        if (text.size() >= BATCH_BYTES) {
            send(MOST_UNDER_WAY);
        }
    }

    void finish() throws HistoryFile.Damaged {
        send(0);
    }

    private void send(int mostLeft) throws HistoryFile.Damaged {
        var bytes = text.toByteArray();
        underWay.add(
                new Batch(
                        numbers,
                        CompletableFuture.supplyAsync(
                                () -> parse(bytes), Thread::startVirtualThread)));
        text.reset();
        numbers = new ArrayList<>();
        while (underWay.size() > mostLeft) {
            handOn(underWay.remove());
        }
    }

    private void handOn(Batch batch) throws HistoryFile.Damaged {
        var lines = batch.lines().join().iterator();
        for (int number : batch.numbers()) {
            if (!lines.hasNext()) {
                throw new HistoryFile.Damaged(file, number, "not a valid history line");
            }
            reader.accept(lines.next(), number);
        }
    }

    /**
 * Parses up to the first invalid line.
 */
    private static List<Line> parse(byte[] bytes) {
        var lines = new ArrayList<Line>();
        try (var each = LineJson.READER.<Line>readValues(bytes)) {
            return each.readAll(lines);
        } catch (IOException _) {
            return lines;
        }
    }
}
