package turtlelab.features.outage;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One generated way to test a client against an outage, as a user might write it.
 *
 * @param member the one at which the client's first job begins
 * @param waits whether a step waits for the client's watches before the outage
 */
record OutageSetup(
        Outage outage,
        List<String> prefixes,
        int member,
        boolean startsLate,
        boolean waits,
        Change change,
        Claim claim) {
    /** An outage's step, and the job that a client needs for it besides its watches. */
    enum Outage {
        BREAK("the watches of the process app break", ""),
        BREAK_TWICE("the watches of the process app break twice", ""),
        COMPACT("the watches of the process app fall behind a compaction", ""),
        ISOLATE("the member of the process app is isolated", ""),
        SILENCE("the connections of the process app go silent", ""),
        EXPIRE("the leases of the process app expire", "lease"),
        EXPIRE_EMPTY("the leases of the process app expire", "empty-lease"),
        LOSE("a write of the process app loses its response", "write"),
        TOKEN("the token of the process app becomes invalid", "write");

        private final String step;
        private final String job;

        Outage(String step, String job) {
            this.step = step;
            this.job = job;
        }
    }

    /** Which keys change during the outage. */
    enum Change {
        NONE,
        UNWATCHED,
        LAST_PREFIX,
        ALL_PREFIXES,
        COMMAND
    }

    /** The steps after the outage. PREFIX is the last one that the client watches. */
    enum Claim {
        NONE,
        CATCHES_UP("Then the process app catches up within 20 seconds"),
        EVERY_VALUE("Then the process app prints every value under \"PREFIX\" within 20 seconds"),
        OLD_OUTPUT("Then the process app has not printed \"ERROR\""),
        RUNNING("Then the process app is running"),
        COMMAND("Then the command \"true\" succeeds within 20 seconds"),
        HEALED("When the lab is healed", "Then the process app prints every value under \"PREFIX\" within 20 seconds");

        private final String steps;

        Claim(String... steps) {
            this.steps = String.join("\n", steps);
        }
    }

    /** Consecutive seeds go through all outages, changes and claims, whose numbers have no common divisor. */
    static OutageSetup generate(int seed) {
        var random = new SplittableRandom(seed);
        return new OutageSetup(
                Outage.values()[seed % Outage.values().length],
                List.of("config/", "flags/").subList(0, random.nextInt(1, 3)),
                random.nextInt(3),
                random.nextBoolean(),
                random.nextBoolean(),
                Change.values()[seed % Change.values().length],
                Claim.values()[seed % Claim.values().length]);
    }

    /** Whether it gives a client something to recover from, and the time for that. */
    boolean testsSomething() {
        boolean changesWatchedKeys = change == Change.LAST_PREFIX || change == Change.ALL_PREFIXES;
        boolean hasItsWatches =
                waits || (outage.job.isEmpty() && (change == Change.LAST_PREFIX || prefixes.size() == 1));
        return changesWatchedKeys && hasItsWatches && outage != Outage.EXPIRE_EMPTY && claim != Claim.HEALED;
    }

    String toFeature(String name, String client) {
        var last = prefixes.getLast();
        var lines =
                new ArrayList<>(List.of("Feature: " + name, "Scenario: " + name, "Given a healthy lab of 3 turtles"));
        lines.add("And admin puts \"%sfirst\" = \"old\"".formatted(last));
        if (outage == Outage.TOKEN) {
            lines.add("And authentication is enabled");
        }
        var changed = switch (change) {
            case NONE, COMMAND -> List.<String>of();
            case UNWATCHED -> List.of("/" + last);
            case LAST_PREFIX -> List.of(last);
            case ALL_PREFIXES -> prefixes;
        };
        changed.forEach(it -> lines.add("And the keys under \"%s\" change during every outage".formatted(it)));
        if (change == Change.COMMAND) {
            lines.add("And the command \"etcdctl put %1$sa new && etcdctl del %1$sfirst\" runs during every outage"
                    .formatted(last));
        }
        lines.add("And I start \"sleep %d; %s %d %s %s\" as app"
                .formatted(startsLate ? 2 : 0, client, member, String.join(" ", prefixes), outage.job));
        if (waits) {
            prefixes.forEach(it -> lines.add("And the process app watches \"%s\" within 60 seconds".formatted(it)));
        }
        if (outage == Outage.EXPIRE) {
            lines.add("And the key \"services/app\" exists within 60 seconds");
        } else if (outage == Outage.TOKEN) {
            lines.add("And the key \"orders/1\" exists within 60 seconds");
        }
        lines.add("When " + outage.step);
        lines.add(claim.steps.replace("PREFIX", last));
        return String.join("\n", lines) + "\n";
    }
}
