package turtlelab.features.review;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.timeline.EtcdUse;
import turtlelab.labctl.timeline.KeyPrefixes;
import turtlelab.labctl.timeline.Obligation;

/** The choice of scenarios for what a program was seen to do. Similar keys share their scenarios. */
public final class ReviewPlanner {
    static final String COMPARISON = "`Then the command \"./compare\" succeeds within 30 seconds`.";

    private static final int MAX_SCENARIOS = 20;
    private static final int MAX_LEASE_GROUPS = 2;
    private static final int MAX_WRITE_GROUPS = 3;
    private static final int MAX_READ_GROUPS = 2;

    private final List<EtcdUse> uses;

    private ReviewPlanner(List<EtcdUse> uses) {
        this.uses = uses;
    }

    public static ReviewPlan plan(List<EtcdUse> uses) {
        var planner = new ReviewPlanner(uses);
        return new ReviewPlan(planner.planTrials(), planner.listUntested());
    }

    private List<ReviewPlan.Trial> planTrials() {
        var trials = new ArrayList<ReviewPlan.Trial>();
        trials.addAll(plan(Obligation.RESTORE_LEASED_KEYS, select(true, EtcdUse.Kind.LEASED_KEY), MAX_LEASE_GROUPS));
        trials.addAll(plan(Obligation.WRITE_ONCE, select(true, EtcdUse.Kind.WRITE), MAX_WRITE_GROUPS));
        trials.addAll(plan(
                Obligation.READ_CURRENT_VALUES,
                select(true, EtcdUse.Kind.READ, EtcdUse.Kind.SERIALIZABLE_READ),
                MAX_READ_GROUPS));
        var logins = select(true, EtcdUse.Kind.LOGIN);
        int left = MAX_SCENARIOS - trials.size() - logins.size();
        var watches = Obligation.GET_EVERY_CHANGE;
        trials.addAll(
                0,
                plan(
                        watches,
                        select(true, EtcdUse.Kind.WATCH),
                        left / watches.outages().size()));
        if (!logins.isEmpty() && !trials.isEmpty()) {
            // A login alone may be that of a command which prepares keys, so the scenario waits for another use.
            trials.add(new ReviewPlan.Trial(
                    Obligation.LOG_IN_AGAIN,
                    OutageKind.INVALIDATE_TOKEN,
                    trials.getFirst().aim(),
                    ""));
        }
        return trials;
    }

    private static List<ReviewPlan.Trial> plan(Obligation obligation, List<EtcdUse> uses, int maxGroups) {
        var trials = new ArrayList<ReviewPlan.Trial>();
        for (var prefix : KeyPrefixes.merge(uses.stream().map(EtcdUse::prefix).toList(), maxGroups)) {
            var group =
                    uses.stream().filter(it -> it.prefix().startsWith(prefix)).toList();
            var kind = group.stream()
                    .map(EtcdUse::kind)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            var aim = new EtcdUse(kind, prefix, List.of(), "", true);
            // The name of a scenario stays the same in the next run, even if the program's keys do not.
            boolean isOneKey = group.stream().allMatch(it -> it.keys().equals(List.of(prefix)));
            var keys = isOneKey ? prefix : prefix + "*";
            obligation.outages().forEach(it -> trials.add(new ReviewPlan.Trial(obligation, it, aim, keys)));
        }
        return trials;
    }

    private List<ReviewLine> listUntested() {
        var lines = new ArrayList<ReviewLine>();
        add(
                lines,
                select(true, EtcdUse.Kind.WATCH),
                "Its copy of %s follows the changes, deletions included",
                "traffic shows what it was told, and not what it did with that",
                "To decide it, give a scenario `Given the command \"./change\" runs during every outage` and "
                        + COMPARISON);
        add(
                lines,
                select(true, EtcdUse.Kind.DELETION_WATCH),
                "It gets every deletion of %s",
                "labctl deletes no key of the program",
                "To decide it, write a scenario with `Given the command \"./delete\" runs during every outage`.");
        add(
                lines,
                select(true, EtcdUse.Kind.LEASED_KEY),
                "It stops what depends on %s before its lease expires",
                "traffic does not show its work",
                "To decide it, start a second process and add `Then no two of the processes app and standby were"
                        + " ever between \"leading\" and \"stepped down\"`.");
        var covered = uses.stream()
                .filter(it ->
                        it.isOngoing() && (it.kind() == EtcdUse.Kind.LEASED_KEY || it.kind() == EtcdUse.Kind.WRITE))
                .map(EtcdUse::prefix)
                .toList();
        add(
                lines,
                select(false, EtcdUse.Kind.WRITE).stream()
                        .filter(it -> !covered.contains(it.prefix()))
                        .toList(),
                "It applies no write to %s twice when a response is lost",
                "it did not go on writing there, so no outage could wait for such a write",
                "To decide it, make it write, and use"
                        + " `When a write of the process app to \"PREFIX\" loses its response`.");
        add(
                lines,
                select(true, EtcdUse.Kind.V2),
                "It recovers its use of the v2 API",
                "labctl does not record the changes of v2 keys",
                "To decide it, write a scenario with an outage and " + COMPARISON);
        if (select(true, EtcdUse.Kind.LOGIN).isEmpty()) {
            var advice = "If it logs in elsewhere, use --auth, which gives it root's login in ETCDCTL_USER.";
            lines.add(new ReviewLine(FeatureWriter.LOGIN, "", Assessment.notTested("it did not log in", advice)));
        }
        return lines;
    }

    private static void add(
            List<ReviewLine> lines, List<EtcdUse> uses, String obligation, String reason, String advice) {
        if (!uses.isEmpty()) {
            lines.add(new ReviewLine(
                    obligation.formatted(UsageText.listKeys(uses)), "", Assessment.notTested(reason, advice)));
        }
    }

    private List<EtcdUse> select(boolean isOngoing, EtcdUse.Kind... kinds) {
        return uses.stream()
                .filter(it -> it.isOngoing() == isOngoing && List.of(kinds).contains(it.kind()))
                .toList();
    }
}
