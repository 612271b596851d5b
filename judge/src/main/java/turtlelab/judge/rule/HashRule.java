package turtlelab.judge.rule;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import turtlelab.judge.history.Line;
import turtlelab.judge.verdict.Promise;
import turtlelab.judge.verdict.Ruling;

/**
 * A checker that all members end with the same KV hash. A missing hash is inconclusive.
 */
final class HashRule {

    private final Docket docket = new Docket(Promise.HASHES);
    private final Set<String> silent = new TreeSet<>();
    private Line.@Nullable Hash first;
    private int firstLine;

    void expect(List<String> members) {
        silent.addAll(members);
    }

    void take(Line.Hash hash, int line) {
        docket.tried();
        silent.remove(hash.member());
        if (first == null) {
            first = hash;
            firstLine = line;
        } else if (first.compacted() != hash.compacted() || first.revision() != hash.revision()) {
            docket.doubted("a compaction ran while the hashes were computed");
        } else if (first.hash() != hash.hash()) {
            docket.broken(
                    "The data of %s and %s differ.".formatted(first.member(), hash.member()),
                    firstLine,
                    line);
        }
    }

    Ruling ruling() {
        if (!silent.isEmpty()) {
            docket.doubted("no hash from " + String.join(", ", silent));
        }
        return docket.ruling("members");
    }
}
