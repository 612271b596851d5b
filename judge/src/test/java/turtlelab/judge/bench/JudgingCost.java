package turtlelab.judge.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import turtlelab.join.base.Clock;
import turtlelab.judge.history.HistoryFile;
import turtlelab.judge.history.HistoryWriter;
import turtlelab.judge.rule.Judge;
import turtlelab.judge.stage.HonestRun;

/**
 * A benchmark that checks a million operations observed by three watches.
 */
final class JudgingCost {
    private JudgingCost() {}

    /** Takes a folder for the history. */
    public static void main(String[] words) throws IOException {
        var file = Path.of(words[0], "million.jsonl");
        try (var history = new HistoryWriter(file)) {
            new HonestRun(1, history).play(1_000_000);
        }
        long before = Clock.SYSTEM.nanos();
        var verdict = Judge.verdictOn(new HistoryFile(file));
        System.out.printf(
                "judging: %d operations (%d MB) in %.1f s, %s%n",
                verdict.course().operations(),
                Files.size(file) >> 20,
                Clock.SYSTEM.since(before).toMillis() / 1e3,
                verdict.standing());
    }
}
