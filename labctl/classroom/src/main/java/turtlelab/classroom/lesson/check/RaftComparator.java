package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A comparator of clauses with the Raft state of the named node, or else of all running nodes. No
 * clause holds while one of these does not report.
 */
record RaftComparator(Clauses clauses, ObservedLab lab) {
    FactComparator.Comparison role(String wanted) {
        var node = clauses.get(CheckKeyword.NODE).orElse("");
        var role = lab.fact(LabFact.ROLE, node).orElse("");
        return result(ClauseSyntax.orNot(wanted, role::equals), node + " is a " + role);
    }

    FactComparator.Comparison replicas(String amount) {
        return count("is in the log of", it -> entryIndex(it).isPresent(), amount);
    }

    FactComparator.Comparison committed(String amount) {
        return count("is committed at", this::hasCommitted, amount);
    }

    FactComparator.Comparison held(String kind) {
        var kinds =
                nodes().stream()
                        .flatMap(it -> lab.fact(LabFact.HELD, it).stream())
                        .flatMap(it -> Stream.of(it.split(" ", -1)))
                        .distinct()
                        .toList();
        var from = clauses.get(CheckKeyword.NODE).map(" from "::concat).orElse("");
        return result(
                ClauseSyntax.orNot(kind, kinds::contains),
                "held messages" + from + ": " + FactComparator.list(kinds));
    }

    private FactComparator.Comparison count(String phrase, Predicate<String> which, String amount) {
        var all = lab.names(it -> which.test(it.name()));
        return result(
                ClauseSyntax.fits(amount, nodes().stream().filter(which).count()),
                "%s %s %s"
                        .formatted(
                                ObservationDescriber.quote(key()),
                                phrase,
                                all.isEmpty() ? "no running node" : FactComparator.list(all)));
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
        return clauses.get(CheckKeyword.NODE)
                .map(List::of)
                .orElse(lab.names(ObservedLab.Node::runs));
    }

    private FactComparator.Comparison result(boolean holds, String observed) {
        var silent = nodes().stream().filter(it -> lab.fact(LabFact.ROLE, it).isEmpty()).toList();
        return silent.isEmpty()
                ? new FactComparator.Comparison(holds && !nodes().isEmpty(), observed)
                : new FactComparator.Comparison(
                        false, "no Raft state from " + FactComparator.list(silent));
    }
}
