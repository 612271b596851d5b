package turtlelab.features.review;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.labctl.fault.traffic.KeyRange;
import turtlelab.labctl.timeline.EtcdUse;
import turtlelab.labctl.timeline.Obligation;

/** The scenarios that a program gets for its uses of etcd. */
class ReviewPlannerTest {
    /** Takes uses such as {@code WATCH c/}, which are ongoing unless "once" follows. */
    private static List<EtcdUse> parse(String uses) {
        var parsed = new ArrayList<EtcdUse>();
        for (var use : uses.split(", ", -1)) {
            var words = use.split(" ", -1);
            var range = new KeyRange(words[1], words[1].endsWith("/") ? words[1].replaceFirst("/$", "0") : "");
            parsed.add(new EtcdUse(EtcdUse.Kind.valueOf(words[0]), words[1], List.of(range), "", words.length == 2));
        }
        return parsed;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        WATCH c/                          | 5 | GET_EVERY_CHANGE c/*                 | Its copy of c/*
        LEASED_KEY s, WRITE s once        | 1 | RESTORE_LEASED_KEYS s                | It stops what depends on s
        WRITE n, LOGIN -                  | 2 | WRITE_ONCE n                         |
        READ a/, SERIALIZABLE_READ a/b/   | 2 | READ_CURRENT_VALUES a/*              | It is served again
        LOGIN -, WRITE n once             | 0 |                                      | It applies no write to n
        WATCH c/ once, LEASED_KEY s once  | 0 |                                      | It is served again
        DELETION_WATCH c/                 | 0 |                                      | It gets every deletion of c/*
        V2 /k                             | 0 |                                      | It recovers its use of the v2
        """)
    void onlyOngoingUsesGetScenarios(String uses, int count, String firstTrial, String firstUntested) {
        var plan = ReviewPlanner.plan(parse(uses));

        assertThat(plan.trials()).hasSize(count);
        assertThat(plan.trials().stream()
                        .map(it -> it.obligation() + " " + it.keys())
                        .findFirst())
                .isEqualTo(Optional.ofNullable(firstTrial));
        if (firstUntested == null) {
            assertThat(plan.untested()).isEmpty();
        } else {
            assertThat(plan.untested().getFirst().obligation()).startsWith(firstUntested);
        }
    }

    @Test
    void everyOngoingUseIsCoveredByAtMostTwentyScenarios() {
        var obligations = Map.of(
                "WATCH", Obligation.GET_EVERY_CHANGE,
                "LEASED_KEY", Obligation.RESTORE_LEASED_KEYS,
                "WRITE", Obligation.WRITE_ONCE,
                "READ", Obligation.READ_CURRENT_VALUES);
        var kinds = obligations.keySet().stream().sorted().toList();
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var texts = new ArrayList<>(List.of("LOGIN -"));
            for (int i = random.nextInt(40); i >= 0; i--) {
                var folders = random.ints(1 + random.nextInt(3), 'a', 'd').mapToObj(it -> Character.toString(it) + "/");
                texts.add(kinds.get(random.nextInt(kinds.size())) + " " + folders.collect(Collectors.joining()));
            }
            var uses = parse(String.join(", ", texts));

            var trials = ReviewPlanner.plan(uses).trials();

            assertThat(trials).as("seed %d", seed).hasSizeLessThanOrEqualTo(20).doesNotHaveDuplicates();
            for (var use : uses.subList(1, uses.size())) {
                var obligation = obligations.get(use.kind().name());
                assertThat(trials)
                        .as("seed %d: %s", seed, use)
                        .filteredOn(it -> it.obligation() == obligation
                                && use.prefix().startsWith(it.aim().prefix()))
                        .map(ReviewPlan.Trial::outage)
                        .isEqualTo(obligation.outages());
            }
        }
    }
}
