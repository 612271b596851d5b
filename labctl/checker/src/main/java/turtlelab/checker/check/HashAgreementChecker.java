package turtlelab.checker.check;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;

/** A checker that all members end with the same KV hash. A missing hash is inconclusive. */
final class HashAgreementChecker {

    private final ViolationCollector collector = new ViolationCollector(Guarantee.HASHES);
    private final Set<String> missing = new TreeSet<>();
    private HistoryLine.@Nullable Hash first;
    private int firstLine;

    void expect(List<String> members) {
        missing.addAll(members);
    }

    /** Expects no hash from members that have left the cluster. */
    void excuse(Set<String> members) {
        missing.removeAll(members);
    }

    void accept(HistoryLine.Hash hash, int line) {
        missing.remove(hash.member());
        if (first == null) {
            first = hash;
            firstLine = line;
            return;
        }
        collector.countCase();
        if (first.revision() != hash.revision()) {
            collector.violation(
                    AnomalyKind.DIFFERENT_HASHES,
                    "%s ends at revision %d, and %s at %d."
                            .formatted(first.member(), first.revision(), hash.member(), hash.revision()),
                    firstLine,
                    line);
        } else if (first.compacted() != hash.compacted()) {
            collector.inconclusive("a compaction ran while the hashes were computed");
        } else if (first.hash() != hash.hash()) {
            collector.violation(
                    AnomalyKind.DIFFERENT_HASHES,
                    "The data of %s and %s differ.".formatted(first.member(), hash.member()),
                    firstLine,
                    line);
        }
    }

    CheckResult result() {
        if (!missing.isEmpty()) {
            collector.inconclusive("no hash from " + String.join(", ", missing));
        }
        return collector.result("comparisons");
    }
}
