package turtlelab.checker.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import turtlelab.checker.check.Checker;
import turtlelab.checker.fixture.ValidHistoryGenerator;
import turtlelab.checker.history.HistoryFile;
import turtlelab.checker.history.HistoryWriter;
import turtlelab.common.base.Clock;

/** A benchmark that checks a million operations observed by three watches. */
final class CheckerCost {
    private CheckerCost() {}

    /** Takes a folder for the history. */
    public static void main(String[] args) throws IOException {
        var file = Path.of(args[0], "million.jsonl");
        try (var history = new HistoryWriter(file)) {
            new ValidHistoryGenerator(1, history).generate(1_000_000);
        }
        long before = Clock.SYSTEM.nanos();
        var verdict = Checker.check(new HistoryFile(file));
        System.out.printf(
                "judging: %d operations (%d MB) in %.1f s, %s%n",
                verdict.timeline().operations(),
                Files.size(file) >> 20,
                Clock.SYSTEM.since(before).toMillis() / 1e3,
                verdict.validity());
    }
}
