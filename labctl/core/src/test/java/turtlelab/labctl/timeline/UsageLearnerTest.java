package turtlelab.labctl.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.labctl.fault.traffic.KeyRange;

/** What is learned from timelines in the notation of {@link TimelineScript}, with a quiet period of ten seconds. */
class UsageLearnerTest {
    private static final Duration QUIET = Duration.ofSeconds(10);

    private static UsageLearner learn(String script, int now) {
        return new UsageLearner(new TimelineScript(script, now).timeline, "app");
    }

    /** An exclamation mark stands for an ongoing use. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 watch c/; 2 watch d/; 3 close d/                           | WATCH c/ !, WATCH d/
        1 watch c/a; 2 close c/a; 25 watch c/a; 26 close c/a         | WATCH c/ !
        1 watch c/ r9223372036854775805; 2 login                     | LOGIN  !
        1 watch c/ NO_PUTS                                           | DELETION_WATCH c/ !
        1 read c/a; 25 read c/b; 25 serializable d/                  | READ c/ !, SERIALIZABLE_READ d/
        1 read c/; 15 read c/                                        | READ c/
        16 write c/a; 18 write c/b; 25 write c/c                     | WRITE c/
        1 write n =1; 25 write n =2; 26 write n =3 if1               | WRITE n !, WRITE n
        1 write c/a NO_EFFECT; 2 read c/ COUNT_ONLY; 3 login         | LOGIN  !
        1 watch c/ V2; 2 write n V2                                  | V2  !
        1 grant lease7; 1 put s/a lease7; 2 renew lease7             | LEASED_KEY s/ !
        1 grant lease7; 1 put s/a lease7; 2 put t/a lease9           | LEASED_KEY s/
        1 grant lease7; 1 put s/a lease7; 2 put s/a; 3 login         | LOGIN  !
        1 grant lease7; 1 put s lease7; 2 grant lease8; 2 put s lease8 | LEASED_KEY s !
        1 watch c/; 2 exit; 3 start; 4 watch d/                      | WATCH d/ !
        """)
    void usesAreGroupedByKindAndFolder(String script, String expected) {
        var uses = learn(script, 30).findUses(QUIET).stream()
                .map(it -> it.kind() + " " + it.prefix() + (it.isOngoing() ? " !" : ""));

        assertThat(uses.collect(Collectors.joining(", "))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 watch c/                                        | 12 | true  | true
        1 watch c/; 3 read d/                             | 12 | false | true
        1 read c/; 2 read c/; 9 read c/                   | 18 | false | true
        1 read c/; 2 read c/; 9 read c/; 17 read c/       | 20 | true  | true
        1 read c/; 15 read c/                             | 20 | false | true
        1 write c/a; 2 write c/b                          | 20 | true  | false
        1 grant lease7; 18 put s/a lease7                 | 20 | false | true
        1 grant lease7; 18 put s/a lease7; 19 renew lease7 | 20 | true | true
        1 grant lease7; 2 put s/a lease7; 18 put s/b lease7 | 20 | true | true
        """)
    void aProcessHasSettledWhenNothingIsNew(String script, int now, boolean hasSettled, boolean hasBegunWork) {
        assertThat(learn(script, now).hasSettled(QUIET)).isEqualTo(hasSettled);
        assertThat(learn(script, now).hasBegunWork()).isEqualTo(hasBegunWork);
    }

    @ParameterizedTest
    @CsvSource({"5 watch c/, 0", "1 connect; 5 write a; 6 write a; 9 write b; 10 read a; 19 write a, 4"})
    void theLongestPauseIsOneBeforeSomethingNew(String script, long seconds) {
        assertThat(learn(script, 20).findLongestPause()).hasSeconds(seconds);
    }

    @ParameterizedTest
    @CsvSource({"1 connect, false", "1 connect; 2 failed, true"})
    void aConnectionAloneIsNoUse(String script, boolean isAnswered) {
        assertThat(learn(script, 20).hasBeenAnswered()).isEqualTo(isAnswered);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', emptyValue = "", textBlock = """
        config/                  | config0                  | config/
        /api/v1/                 | /api/v10                 | /api/v1/
        traefik                  | traefil                  | traefik
        services/app             | ''                       | services/
        /leader                  | ''                       | /leader
        job17                    | ''                       | job
        lock/694d7a1b2c3/owner   | ''                       | lock/
        shards/12/               | shards/120               | shards/
        run-2027/                | run-20270                | run-
        a/b/first                | a/b/last                 | a/b/
        say/"hello"/             | say/"hello"0             | say/
        a                        | z                        | ''
        """)
    void aPrefixLeavesOutWhatMayDifferInTheNextRun(String key, String end, String prefix) {
        assertThat(KeyPrefixes.findStable(new KeyRange(key, end))).isEqualTo(prefix);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a/ a/b/ c           | 3 | a/* c*
        /r/a/x/ /r/a/y/ /r/b/ | 2 | /r/a/* /r/b/*
        /r/a/ /r/b/ /r/c/ k | 2 | /r/* k*
        a/ b/ c/            | 2 | *
        """)
    void prefixesAreShortenedUntilFewEnoughAreLeft(String prefixes, int most, String expected) {
        var merged = KeyPrefixes.merge(List.of(prefixes.split(" ", -1)), most);

        assertThat(merged.stream().map(it -> it + "*").collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }
}
