package turtlelab.features.review;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import turtlelab.common.text.Printable;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.scenario.TestPlan;
import turtlelab.labctl.timeline.EtcdUse;
import turtlelab.labctl.timeline.Obligation;

/** A writer of the Gherkin text that learns how a program uses etcd, and of the text that tests it. */
public record FeatureWriter(TestPlan.Program program) {
    static final String LOGIN = "It is served again when its token becomes invalid";

    private static final String LEARNING = "It can be observed without faults";
    private static final Duration MIN_QUIET = Duration.ofSeconds(2);
    private static final String READY = " within 2 minutes";

    public String writeLearning() {
        var lines = new ArrayList<>(List.of("Feature: How the program uses etcd", "", "  Scenario: " + LEARNING));
        addSteps(lines, listStartSteps());
        addSteps(lines, List.of("Then the process app has settled for " + spell(program.settlingTime())));
        return String.join("\n", lines) + "\n";
    }

    public String writeReview(ReviewLog.Usage usage, ReviewPlan plan) {
        // A scenario must not take a pause in the program's start-up for its end.
        var quiet = Collections.min(List.of(usage.longestPause().plus(MIN_QUIET), program.settlingTime()));
        var lines = new ArrayList<String>();
        lines.add("# `labctl test --program` wrote this feature, and its next run replaces it. Copy it to keep it.");
        lines.add("# Run it with `labctl test FILE`, in the folder in which the program starts. Without faults:");
        UsageText.describe(usage.uses()).forEach(it -> lines.add("#   " + it));
        lines.addAll(
                List.of("@if-possible", "Feature: The program recovers from the outages of etcd", "", "  Background:"));
        addSteps(lines, listStartSteps());
        for (var trial : plan.trials()) {
            lines.addAll(List.of("", "  Scenario: " + name(trial)));
            addSteps(lines, listSteps(trial, quiet));
        }
        for (var line : plan.untested()) {
            lines.addAll(List.of("", "  # Not tested: " + Printable.line(line.obligation()) + "."));
            line.explain().forEach(it -> lines.add("  #   " + it));
        }
        return String.join("\n", lines) + "\n";
    }

    private static void addSteps(List<String> lines, List<String> steps) {
        steps.forEach(it -> lines.add(it.indent(4).stripTrailing()));
    }

    private List<String> listStartSteps() {
        var steps = new ArrayList<>(List.of("Given a healthy cluster of 3 nodes"));
        if (program.usesAuthentication()) {
            steps.add("And authentication is enabled");
        }
        if (program.isRestarted()) {
            steps.add("And the process app is restarted whenever it exits");
        }
        var command = program.command().strip();
        if (command.matches("[ -~&&[^\"\\\\]]*")) {
            steps.add("And I start \"" + command + "\" as app");
        } else {
            var fence = command.contains("\"\"\"") ? "```" : "\"\"\"";
            steps.add("And I start this script as app:\n" + (fence + "\n" + command + "\n" + fence).indent(2));
        }
        return steps;
    }

    private List<String> listSteps(ReviewPlan.Trial trial, Duration quiet) {
        var keys = '"' + trial.aim().prefix() + '"';
        var steps = new ArrayList<String>();
        steps.add("Given the process app " + describeUse(trial.aim().kind()).formatted(keys) + READY);
        steps.add("And the process app has settled for " + spell(quiet));
        if (trial.obligation() == Obligation.GET_EVERY_CHANGE || trial.obligation() == Obligation.READ_CURRENT_VALUES) {
            steps.add("And the keys under " + keys + " are written again during every outage");
        }
        steps.add("When " + describeOutage(trial.outage(), trial.aim().prefix()));
        var claim = switch (trial.obligation()) {
            case GET_EVERY_CHANGE -> "gets every change under " + keys;
            case RESTORE_LEASED_KEYS -> "has its leased keys under " + keys + " again";
            case WRITE_ONCE -> "goes on without applying its change twice";
            case READ_CURRENT_VALUES -> "reads current values under " + keys;
            case LOG_IN_AGAIN -> "is served with a new token";
        };
        steps.add("Then the process app " + claim + " within " + spell(program.limit()));
        return steps;
    }

    private static String describeUse(EtcdUse.Kind kind) {
        return switch (kind) {
            case WATCH -> "watches %s";
            case LEASED_KEY -> "keeps a key under %s alive";
            case WRITE -> "writes to %s repeatedly";
            case READ, SERIALIZABLE_READ -> "reads %s repeatedly";
            case DELETION_WATCH, LOGIN, V2 -> throw new IllegalArgumentException("no scenario waits for " + kind);
        };
    }

    private static String describeOutage(OutageKind outage, String prefix) {
        return switch (outage) {
            case BREAK_WATCHES -> "the watches of the process app break";
            case BREAK_WATCHES_TWICE -> "the watches of the process app break twice";
            case COMPACT_WATCHES -> "the watches of the process app fall behind a compaction";
            case ISOLATE_MEMBER -> "the member of the process app is isolated";
            case SILENCE -> "the connections of the process app go silent";
            case EXPIRE_LEASES -> "the leases of the process app expire";
            case LOSE_RESPONSE ->
                "a write of the process app" + (prefix.isEmpty() ? "" : " to \"" + prefix + "\"")
                        + " loses its response";
            case INVALIDATE_TOKEN -> "the token of the process app becomes invalid";
        };
    }

    private static String name(ReviewPlan.Trial trial) {
        var keys = trial.keys().equals("*") ? "its keys" : trial.keys();
        var occasion = switch (trial.outage()) {
            case BREAK_WATCHES -> "its watches break";
            case BREAK_WATCHES_TWICE -> "its watches break twice";
            case COMPACT_WATCHES -> "its watches fall behind a compaction";
            case ISOLATE_MEMBER -> "its member is isolated";
            case SILENCE -> "its connections go silent";
            case EXPIRE_LEASES -> "its lease expires";
            case LOSE_RESPONSE -> "a response is lost";
            case INVALIDATE_TOKEN -> "";
        };
        return switch (trial.obligation()) {
            case GET_EVERY_CHANGE -> "It gets every change of " + keys + " when " + occasion;
            case RESTORE_LEASED_KEYS -> "It puts " + keys + " again when " + occasion;
            case WRITE_ONCE -> "It applies no write to " + keys + " twice when " + occasion;
            case READ_CURRENT_VALUES -> "It reads current values of " + keys + " when " + occasion;
            case LOG_IN_AGAIN -> LOGIN;
        };
    }

    private static String spell(Duration time) {
        return time.toSeconds() + (time.toSeconds() == 1 ? " second" : " seconds");
    }
}
