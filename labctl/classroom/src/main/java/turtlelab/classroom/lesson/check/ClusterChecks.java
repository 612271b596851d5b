package turtlelab.classroom.lesson.check;

import static turtlelab.classroom.lesson.check.CheckResult.list;

import java.util.Optional;
import java.util.function.Predicate;

/** The checks of leadership, membership, nodes and faults. */
final class ClusterChecks {

    private ClusterChecks() {}

    static CheckResult testLeader(CheckContext context, String who) {
        var leader = context.lab().leader();
        boolean holds = leader.isEmpty()
                ? who.equals("none")
                : switch (who) {
                    case "any" -> true;
                    case "same" -> leader.equals(context.base().leader());
                    case "other" -> !leader.equals(context.base().leader());
                    default -> ClauseSyntax.orNot(who, leader::equals);
                };
        return new CheckResult(holds, describeLeader(context.lab()));
    }

    static CheckResult testTerm(CheckContext context, String value) {
        long term = term(context, context.lab());
        long before = term(context, context.base());
        boolean holds;
        if (value.startsWith("higher")) {
            long by = value.equals("higher") ? 1 : Long.parseLong(value.substring("higher by ".length()));
            holds = term - before >= Math.max(1, by);
        } else {
            holds = value.equals("same") ? term == before : Amount.parse(value).matches(term);
        }
        return new CheckResult(term != 0 && holds, describeLeader(context.lab()));
    }

    /** The term of the named node, or else the leader's. */
    private static long term(CheckContext context, ObservedLab lab) {
        return lab.node(context.clauses().get(CheckKeyword.NODE).orElse(lab.leader()))
                .map(ObservedLab.Node::term)
                .orElse(0L);
    }

    private static String describeLeader(ObservedLab lab) {
        return lab.node(lab.leader())
                .map(it -> it.name() + " leads in term " + it.term())
                .orElse("no leader");
    }

    static CheckDefinition.Test countMembers(Predicate<ObservedLab.Member> which) {
        return (context, amount) -> {
            var members = context.lab().members();
            var names = members.stream()
                    .map(it -> (it.name().isEmpty() ? it.id() : it.name()) + (it.learner() ? " (learner)" : ""));
            return new CheckResult(
                    Amount.parse(amount).matches(members.stream().filter(which).count()),
                    "members: " + list(names.toList()));
        };
    }

    static CheckResult testRunning(CheckContext context, String amount) {
        return explain(
                context.lab(), CheckResult.ofCount("running", context.lab().names(ObservedLab.Node::runs), amount));
    }

    /** Nodes of other clusters count only in a condition that expects several. */
    static CheckResult testHealthy(CheckContext context, String amount) {
        var lab = context.lab();
        boolean countsAll = context.has(CheckKeyword.CLUSTERS);
        var names = lab.names(it -> isHealthy(context, it)
                && (countsAll || lab.fact(LabFact.OUTSIDER, it.name()).isEmpty()));
        return explain(lab, CheckResult.ofCount("healthy", names, amount));
    }

    /** A check that names an alarm judges it in that clause, and can so ask for a full but working cluster. */
    private static boolean isHealthy(CheckContext context, ObservedLab.Node node) {
        return context.has(CheckKeyword.ALARM)
                ? node.hasLeader()
                : context.lab().isHealthy(node);
    }

    /** A voter with a full database is not healthy, but it still votes. */
    static CheckResult testVoting(CheckContext context, String amount) {
        var lab = context.lab();
        var names = lab.names(it -> it.hasLeader()
                && is(context, it.name(), "voter")
                && lab.fact(LabFact.OUTSIDER, it.name()).isEmpty());
        return explain(lab, CheckResult.ofCount("voting", names, amount));
    }

    static CheckResult testClusters(CheckContext context, String amount) {
        int clusters = context.lab().clusters();
        return new CheckResult(Amount.parse(amount).matches(clusters), "clusters: " + clusters);
    }

    static CheckResult testLogs(CheckContext context, String equal) {
        var lab = context.lab();
        return new CheckResult(!lab.nodes().isEmpty() && lab.behind().isEmpty(), "behind: " + list(lab.behind()));
    }

    static CheckResult testFault(CheckContext context, String value) {
        var faults = context.lab().faults();
        boolean holds = ClauseSyntax.orNot(
                value,
                words -> words.equals("none")
                        ? faults.isEmpty()
                        : faults.stream().anyMatch(it -> it.contains(words)));
        return new CheckResult(holds, "faults: " + list(faults));
    }

    static CheckResult testFaults(CheckContext context, String amount) {
        return CheckResult.ofCount("faults", context.lab().faults(), amount);
    }

    static CheckResult testCutLinks(CheckContext context, String amount) {
        return CheckResult.ofNumber("cut links", context.lab().fact(LabFact.CUT_LINKS), amount);
    }

    static CheckResult testSlowDisks(CheckContext context, String amount) {
        var lab = context.lab();
        return CheckResult.ofCount(
                "slow disks",
                lab.names(it -> lab.fact(LabFact.SLOW_DISK, it.name()).isPresent()),
                amount);
    }

    static CheckResult testSkewedClocks(CheckContext context, String amount) {
        var lab = context.lab();
        return CheckResult.ofCount(
                "skewed clocks",
                lab.names(it -> lab.fact(LabFact.SKEWED_CLOCK, it.name()).isPresent()),
                amount);
    }

    static CheckResult testRestarted(CheckContext context, String amount) {
        var restarted = context.lab().names(node -> {
            var pid = context.lab().fact(LabFact.PID, node.name());
            return pid.isPresent() && !pid.equals(context.base().fact(LabFact.PID, node.name()));
        });
        return CheckResult.ofCount("restarted", restarted, amount);
    }

    static CheckResult testVersion(CheckContext context, String prefix) {
        var lab = context.lab();
        var names = lab.names(it -> (lab.fact(LabFact.VERSION, it.name()).orElse("") + ".").startsWith(prefix + "."));
        return CheckResult.ofCount("at version " + prefix, names, context.beside(CheckKeyword.AMOUNT));
    }

    static CheckResult testNode(CheckContext context, String name) {
        return explain(
                context.lab(),
                new CheckResult(context.lab().node(name).isPresent(), describeNode(context.lab(), name)));
    }

    static CheckResult testIs(CheckContext context, String state) {
        var name = context.beside(CheckKeyword.NODE);
        boolean holds = ClauseSyntax.orNot(state, it -> is(context, name, it));
        return explain(context.lab(), new CheckResult(holds, describeNode(context.lab(), name)));
    }

    private static boolean is(CheckContext context, String name, String state) {
        var lab = context.lab();
        var node = lab.node(name).stream();
        var member = lab.member(name).stream();
        return switch (state) {
            case "running" -> node.anyMatch(ObservedLab.Node::runs);
            case "stopped" -> node.anyMatch(it -> it.state() == ObservedLab.State.STOPPED);
            case "paused" -> node.anyMatch(it -> it.state() == ObservedLab.State.PAUSED);
            case "healthy" -> node.anyMatch(it -> isHealthy(context, it));
            case "isolated" -> lab.fact(LabFact.CUT, name).equals(Optional.of("both"));
            case "cut-in" -> lab.fact(LabFact.CUT, name).equals(Optional.of("in"));
            case "slow" -> lab.fact(LabFact.SLOW_DISK, name).isPresent();
            case "member" -> member.findAny().isPresent();
            case "voter" -> member.anyMatch(it -> !it.learner());
            case "learner" -> member.anyMatch(ObservedLab.Member::learner);
            case "new" ->
                member.anyMatch(it -> context.base().members().stream()
                        .noneMatch(old -> old.id().equals(it.id())));
            default -> throw new IllegalArgumentException("no test for the state " + state);
        };
    }

    private static String describeNode(ObservedLab lab, String name) {
        var state = lab.node(name).map(it -> switch (it.state()) {
            case STOPPED -> "is stopped";
            case PAUSED -> "is paused";
            case LOST -> "has no leader or does not respond";
            case BEHIND, CURRENT ->
                lab.fact(LabFact.UNHEALTHY, name).map("is unhealthy: "::concat).orElse("is healthy");
        });
        var role = lab.member(name).map(it -> (it.learner() ? "learner " : "voter ") + it.id());
        return "%s (%s) %s".formatted(name, role.orElse("not listed as a member"), state.orElse("does not exist"))
                + (lab.faults().isEmpty() ? "" : "; faults: " + list(lab.faults()));
    }

    /** Adds the causes that no amount of waiting removes. */
    private static CheckResult explain(ObservedLab lab, CheckResult result) {
        var text = new StringBuilder(result.observed());
        for (var node : lab.nodes()) {
            lab.fact(LabFact.EXIT_ERROR, node.name())
                    .ifPresent(
                            it -> text.append("; %s exited with `%s`".formatted(node.name(), it.replace('`', '\''))));
        }
        lab.fact(LabFact.SPLIT).ifPresent(it -> text.append("; ").append(it));
        return new CheckResult(result.holds(), text.toString());
    }
}
