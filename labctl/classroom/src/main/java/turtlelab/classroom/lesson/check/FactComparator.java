package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A comparator of clauses with the measured {@link LabFact}s. An absent fact meets no clause. */
record FactComparator(Clauses clauses, ObservedLab lab, ObservedLab base) {
    private static final String UNKNOWN = "unknown";

    /**
     * The result for one clause.
     *
     * @param observed a phrase for the learner; may be empty
     */
    record Comparison(boolean holds, String observed) {}

    Comparison compare(CheckKeyword keyword, String value) {
        var key = beside(CheckKeyword.KEY);
        var amount = beside(CheckKeyword.AMOUNT);
        return switch (keyword) {
            case PREVIOUS -> text("previous value", lab.fact(LabFact.PREVIOUS, key), value);
            case LEASED -> text("has a lease", lab.fact(LabFact.LEASED, key), value);
            case PREFIX ->
                    number("keys under " + value, lab.fact(LabFact.KEY_COUNT, value), amount);
            case REVISION -> number("revision", lab.fact(LabFact.REVISION), value);
            case RESTARTED -> nodes("restarted", this::hasRestarted, value);
            case CUT_LINKS -> number("cut links", lab.fact(LabFact.CUT_LINKS), value);
            case SLOW_DISKS ->
                    nodes("slow disks", it -> lab.fact(LabFact.SLOW_DISK, it).isPresent(), value);
            case VERSION -> nodes("at version " + value, it -> hasVersion(it, value), amount);
            case METRIC -> metric(value, amount);
            case ALARM -> text("alarm", lab.fact(LabFact.ALARM), value);
            case ALLOWED, DENIED ->
                    text(value, lab.fact(LabFact.ACCESS, value), keyword.toString());
            case SNAPSHOTS -> number("complete snapshots", lab.fact(LabFact.SNAPSHOTS), value);
            case CERTIFICATE_DAYS ->
                    number(
                            "days left on the worst certificate",
                            lab.fact(LabFact.CERTIFICATE_DAYS),
                            value);
            case CONFIGMAP ->
                    fact(
                            "cached config maps",
                            lab.fact(LabFact.CONFIG_MAPS),
                            it -> ClauseSyntax.orNot(value, List.of(it.split(" ", -1))::contains));
            case INCIDENT -> text("incident", lab.fact(LabFact.INCIDENT), value);
            case LOGGED ->
                    new Comparison(
                            lab.fact(LabFact.LOGGED, beside(CheckKeyword.NODE), value).isPresent(),
                            "no such line in the log of " + beside(CheckKeyword.NODE));
            case TIME -> text("time", lab.fact(LabFact.TIME), value);
            case ROLE -> new RaftComparator(clauses, lab).role(value);
            case REPLICAS -> new RaftComparator(clauses, lab).replicas(value);
            case COMMITTED -> new RaftComparator(clauses, lab).committed(value);
            case HELD -> new RaftComparator(clauses, lab).held(value);
            default -> new Comparison(false, "");
        };
    }

    private String beside(CheckKeyword keyword) {
        return clauses.get(keyword).orElse("");
    }

    private boolean hasRestarted(String node) {
        var pid = lab.fact(LabFact.PID, node);
        return pid.isPresent() && !pid.equals(base.fact(LabFact.PID, node));
    }

    private boolean hasVersion(String node, String prefix) {
        return (lab.fact(LabFact.VERSION, node).orElse("") + ".").startsWith(prefix + ".");
    }

    /** Compares at the named node, or else at every running one. */
    private Comparison metric(String selector, String amount) {
        var each =
                clauses
                        .get(CheckKeyword.NODE)
                        .map(List::of)
                        .orElse(lab.names(ObservedLab.Node::runs))
                        .stream()
                        .map(it -> number(it, lab.fact(LabFact.METRIC, it, selector), amount))
                        .toList();
        return new Comparison(
                !each.isEmpty() && each.stream().allMatch(Comparison::holds),
                "`" + selector + "` at " + list(each.stream().map(Comparison::observed).toList()));
    }

    private Comparison nodes(String label, Predicate<String> which, String amount) {
        var names = lab.names(it -> which.test(it.name()));
        return new Comparison(ClauseSyntax.fits(amount, names.size()), label + ": " + list(names));
    }

    private static Comparison number(String label, Optional<String> fact, String amount) {
        return fact(label, fact, it -> ClauseSyntax.fits(amount, Long.parseLong(it)));
    }

    private static Comparison text(String label, Optional<String> fact, String wanted) {
        return fact(label, fact, wanted::equals);
    }

    private static Comparison fact(String label, Optional<String> fact, Predicate<String> test) {
        return new Comparison(
                fact.filter(test).isPresent(),
                label + ": " + fact.map(ObservationDescriber::quote).orElse(UNKNOWN));
    }

    static String list(List<String> names) {
        return names.isEmpty() ? "none" : String.join(", ", names);
    }
}
