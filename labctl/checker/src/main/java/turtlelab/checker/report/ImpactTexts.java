package turtlelab.checker.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.checker.result.RunImpact;

/** The sentences about the steps of a run and their cost, which the text and the HTML report share. */
final class ImpactTexts {
    private ImpactTexts() {}

    /** Whether the run has anything for which an operator needs the figures. */
    static boolean areWanted(CheckVerdict verdict) {
        return verdict.wasOperated() || verdict.impact().outageLimit() > 0;
    }

    static List<String> describeSteps(CheckVerdict verdict) {
        return verdict.timeline().steps().stream()
                .map(it -> "%s to %s: %s".formatted(seconds(it.from()), seconds(it.to()), it.name()))
                .toList();
    }

    static List<String> describeFigures(RunImpact impact) {
        var lines = new ArrayList<String>();
        impact.command()
                .ifPresent(it -> lines.add("The command `%s` ran from %s to %s, and %s."
                        .formatted(
                                it.text(),
                                seconds(it.from()),
                                seconds(it.to()),
                                it.failure().isEmpty() ? "succeeded" : it.failure())));
        impact.loss().ifPresent(it -> lines.add("Lost writes: " + describe(it)));
        lines.add(
                "Longest outage: " + impact.outage().map(ImpactTexts::describe).orElse("none."));
        lines.add("Lowest failure tolerance: "
                + impact.tolerance().map(ImpactTexts::describe).orElse("unknown, since the voters were not observed."));
        return lines;
    }

    private static String describe(RunImpact.Loss loss) {
        var all = "of %d acknowledged puts of unique keys".formatted(loss.acknowledged());
        if (loss.unread() > 0) {
            return "unknown, since %d %s could not be read at the end.".formatted(loss.unread(), all)
                    + (loss.lost() == 0
                            ? ""
                            : " At least %d are lost%s".formatted(loss.lost(), describe(loss.causes())));
        }
        return loss.lost() == 0 ? "none " + all + "." : loss.lost() + " " + all + describe(loss.causes());
    }

    private static String describe(RunImpact.Outage outage) {
        return "%s without a write, from %s%s"
                .formatted(seconds(outage.length()), seconds(outage.from()), describe(outage.causes()));
    }

    private static String describe(RunImpact.Tolerance tolerance) {
        var state = "%s, with %d of %d voters working, from %s to %s"
                .formatted(
                        tolerance.failures() < 0 ? "no quorum" : String.valueOf(tolerance.failures()),
                        tolerance.working(),
                        tolerance.voters(),
                        seconds(tolerance.from()),
                        seconds(tolerance.to()));
        return state + (tolerance.from() == 0 ? "." : describe(tolerance.causes()));
    }

    private static String describe(List<String> causes) {
        return causes.isEmpty()
                ? ". The lab observed no step at that time."
                : causes.stream().collect(Collectors.joining("`, `", ", at `", "`."));
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
