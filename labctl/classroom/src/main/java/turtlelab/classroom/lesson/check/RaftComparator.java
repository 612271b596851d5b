package turtlelab.classroom.lesson.check;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A comparator of clauses with the Raft state of the named node, or else of all running nodes. No
 * clause holds while one of these does not report.
 */
record RaftComparator(Clauses clauses, ObservedLab lab) {
    CheckResult time(String wanted) {
        return CheckResult.ofFact("time", lab.fact(LabFact.TIME), wanted::equals);
    }

    CheckResult role(String wanted) {
        var node = clauses.get(CheckKeyword.NODE).orElse("");
        var role = lab.fact(LabFact.ROLE, node).orElse("");
        return result(ClauseSyntax.orNot(wanted, role::equals), node + " is a " + role);
    }

    CheckResult replicas(String amount) {
        return count("is in the log of", it -> entryIndex(it).isPresent(), amount);
    }

    CheckResult committed(String amount) {
        return count("is committed at", this::hasCommitted, amount);
    }

    CheckResult held(String kind) {
        var kinds = nodes().stream()
                .flatMap(it -> lab.fact(LabFact.HELD, it).stream())
                .flatMap(it -> Stream.of(it.split(" ", -1)))
                .distinct()
                .toList();
        var from = clauses.get(CheckKeyword.NODE).map(" from "::concat).orElse("");
        return result(
                ClauseSyntax.orNot(kind, kinds::contains), "held messages" + from + ": " + CheckResult.list(kinds));
    }

    CheckResult inTransit(String amount) {
        long appends = lab.number(LabFact.IN_TRANSIT, key());
        return result(Amount.parse(amount).matches(appends), "held appends with it: " + appends);
    }

    /** Compares the ends of two logs as a voter does. */
    CheckResult newerThan(String value) {
        var node = nodes().getFirst();
        var other = value.replace("not ", "");
        if (Stream.of(node, other)
                .anyMatch(it -> lab.fact(LabFact.LAST_TERM, it).isEmpty())) {
            return new CheckResult(false, "the log of %s or %s is unknown".formatted(node, other));
        }
        var order = Comparator.<String>comparingLong(it -> lab.number(LabFact.LAST_TERM, it))
                .thenComparingLong(it -> lab.number(LabFact.LAST_INDEX, it));
        return CheckResult.of(ClauseSyntax.orNot(value, it -> order.compare(node, it) > 0));
    }

    /** Whether the node has stopped, does not lead, or has a lower term than another node. Silence proves none. */
    CheckResult deposed(String name) {
        var node = lab.node(name);
        var role = lab.fact(LabFact.ROLE, name);
        if (node.isEmpty() || node.get().state() == ObservedLab.State.STOPPED) {
            return CheckResult.of(node.isPresent());
        }
        boolean isStale = lab.nodes().stream().anyMatch(it -> lab.termOf(it) > lab.termOf(node.get()));
        return CheckResult.of(role.isPresent() && (isStale || !role.get().equals("leader")));
    }

    private CheckResult count(String phrase, Predicate<String> which, String amount) {
        var all = lab.names(it -> which.test(it.name()));
        return result(
                Amount.parse(amount).matches(nodes().stream().filter(which).count()),
                "%s %s %s"
                        .formatted(
                                CheckResult.quote(key()),
                                phrase,
                                all.isEmpty() ? "no running node" : CheckResult.list(all)));
    }

    private boolean hasCommitted(String node) {
        long commit = lab.fact(LabFact.COMMIT_INDEX, node).map(Long::parseLong).orElse(0L);
        return entryIndex(node).filter(it -> it <= commit).isPresent();
    }

    private Optional<Long> entryIndex(String node) {
        return lab.fact(LabFact.ENTRY_INDEX, node, key()).map(Long::parseLong);
    }

    private String key() {
        return clauses.get(CheckKeyword.ENTRY).orElse("");
    }

    private List<String> nodes() {
        return clauses.get(CheckKeyword.NODE).map(List::of).orElse(lab.names(ObservedLab.Node::runs));
    }

    private CheckResult result(boolean holds, String observed) {
        var silent = nodes().stream()
                .filter(it -> lab.fact(LabFact.ROLE, it).isEmpty())
                .toList();
        return silent.isEmpty()
                ? new CheckResult(holds && !nodes().isEmpty(), observed)
                : new CheckResult(false, "no Raft state from " + CheckResult.list(silent));
    }
}
