package turtlelab.classroom.lesson.check;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The checks of what a cluster discards: old revisions, and v2 keys with a TTL. */
final class ExpiryChecks {
    static final CheckDefinition COMPACTED = CheckDefinition.state(ClauseSyntax.REVISION, ExpiryChecks::testCompacted)
            .measuredBy(ExpiryChecks::measureCompaction);
    static final CheckDefinition V2_TTL = CheckDefinition.state(ClauseSyntax.TEXT, ExpiryChecks::testTtl)
            .measuredBy(ExpiryChecks::measureTtls)
            .beside("amount");

    private ExpiryChecks() {}

    private static CheckResult testCompacted(CheckContext context, String revision) {
        return CheckResult.ofFact(
                "revision " + revision + " is compacted",
                context.lab().fact(LabFact.COMPACTED, revision),
                "true"::equals);
    }

    private static Map<String, ?> measureCompaction(LabReader lab, Function<CheckKeyword, List<String>> values) {
        var facts = new HashMap<String, Boolean>();
        for (var revision : values.apply(CheckKeyword.COMPACTED)) {
            facts.put(LabFact.COMPACTED.key(revision), lab.hasCompacted(Long.parseLong(revision)));
        }
        return facts;
    }

    private static CheckResult testTtl(CheckContext context, String directory) {
        return CheckResult.ofNumber(
                "the longest TTL in " + directory,
                context.lab().fact(LabFact.V2_TTL, directory),
                context.beside(CheckKeyword.AMOUNT));
    }

    private static Map<String, ?> measureTtls(LabReader lab, Function<CheckKeyword, List<String>> values) {
        var facts = new HashMap<String, Long>();
        for (var directory : values.apply(CheckKeyword.V2_TTL)) {
            lab.readV2(directory).ifPresent(it -> facts.put(LabFact.V2_TTL.key(directory), longestTtl(it)));
        }
        return facts;
    }

    /** A key without a TTL lasts longest. */
    private static long longestTtl(JsonNode listing) {
        return listing.at("/node/nodes")
                .valueStream()
                .mapToLong(it -> it.path("ttl").asLong(Long.MAX_VALUE))
                .max()
                .orElse(0);
    }
}
