package turtlelab.features.runner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.labctl.fault.model.FaultKind;

/**
 * A search for the steps that share most words with an undefined one; rare words count most. It never offers the
 * opposite claim.
 */
final class NearestSteps {
    private static final int SUGGESTIONS = 3;
    private static final double DESCRIPTION_WEIGHT = 0.5;
    private static final Pattern NEGATION = Pattern.compile("(?i)\\b(no|not|never|cannot|nothing)\\b");

    /** The patterns that can deny something without such a word. */
    private static final Pattern MAY_DENY = Pattern.compile("\\{count}|fail|gone|denied|unhealthy|exit");

    private static final Set<String> FILLERS = Set.of(
            "",
            "a",
            "an",
            "the",
            "is",
            "are",
            "be",
            "doe", // the stem of "does"
            "should",
            "i",
            "of",
            "to",
            "it",
            "and",
            "etcd",
            "int",
            "client",
            "limit",
            "duration",
            "second",
            "minute",
            "ms",
            "s");
    private static final Map<String, String> SYNONYMS = Map.of(
            "node",
            "turtle",
            "member",
            "turtle",
            "cluster",
            "lab",
            "write",
            "put",
            "get",
            "read",
            "elect",
            "agree",
            "latency",
            "delay",
            "output",
            "print",
            "never",
            "not",
            "disconnect",
            "cut");

    private final List<Candidate> candidates = new ArrayList<>();

    private record Candidate(String pattern, Set<String> words, Set<String> described) {}

    NearestSteps(List<StepCatalog.Step> steps) {
        var faults = String.join(
                " ", Stream.of(FaultKind.values()).map(FaultKind::label).toList());
        for (var step : steps) {
            for (var each : step.patterns()) {
                var pattern = StepCatalog.withoutKeyword(each);
                var description = step.description() + (pattern.startsWith("the fault ") ? faults : "");
                candidates.add(new Candidate(pattern, words(pattern), words(description)));
            }
        }
    }

    List<String> to(String step) {
        var text = step.replace("n't ", " not ").replaceAll("\"[^\"]*\"|'[^']*'", " string ");
        var wanted = words(text);
        boolean isNegative = NEGATION.matcher(text).find();
        return candidates.stream()
                .filter(it -> NEGATION.matcher(it.pattern()).find() == isNegative
                        || MAY_DENY.matcher(it.pattern()).find())
                .sorted(Comparator.comparingDouble(it -> -score(wanted, it)))
                .limit(SUGGESTIONS)
                .map(Candidate::pattern)
                .toList();
    }

    /** Each word that the step lacks costs a little, so that the simplest pattern wins. */
    private double score(Set<String> wanted, Candidate candidate) {
        double score = 0;
        for (var word : wanted) {
            score += rarity(word)
                    * (candidate.words().contains(word)
                            ? 1
                            : candidate.described().contains(word) ? DESCRIPTION_WEIGHT : 0);
        }
        return score
                - candidate.words().stream().filter(it -> !wanted.contains(it)).count() / 2.0;
    }

    private double rarity(String word) {
        return Math.log(candidates.size()
                / (1.0
                        + candidates.stream()
                                .filter(it -> it.words().contains(word))
                                .count()));
    }

    private static Set<String> words(String text) {
        return Stream.of(text.toLowerCase(Locale.ROOT).split("\\P{L}+", -1))
                .map(it -> it.replaceFirst("(?<=...)(ed|ing|s)$", ""))
                .filter(it -> !FILLERS.contains(it))
                .map(it -> SYNONYMS.getOrDefault(it, it).replaceFirst("(?<=...)e$", ""))
                .collect(Collectors.toSet());
    }
}
