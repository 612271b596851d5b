package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** An evaluator of check keywords against one observation. */
record ConditionEvaluator(
        Clauses clauses,
        LessonObservation observation,
        ObservedLab base,
        LessonPlaceholders placeholders) {
    private static final String NONE = "none";

    boolean holds(CheckKeyword keyword, String value) {
        var lab = observation.scene();
        var command = observation.call();
        var request = observation.request();
        return switch (keyword) {
            case LEADER -> leads(value);
            case TERM -> hasTerm(value);
            case MEMBERS -> ClauseSyntax.fits(value, lab.members().size());
            case VOTERS -> counts(value, lab.members(), it -> !it.learner());
            case LEARNERS -> counts(value, lab.members(), ObservedLab.Member::learner);
            case RUNNING -> counts(value, lab.nodes(), ObservedLab.Node::runs);
            case HEALTHY -> counts(value, lab.nodes(), ObservedLab.Node::isHealthy);
            case CLUSTERS -> ClauseSyntax.fits(value, lab.clusters());
            case LOGS -> !lab.nodes().isEmpty() && lab.behind().isEmpty();
            case FAULT, WHILE -> ClauseSyntax.orNot(value, this::hasFault);
            case FAULTS -> ClauseSyntax.fits(value, lab.faults().size());
            case NODE -> lab.node(value).isPresent();
            case IS -> ClauseSyntax.orNot(value, this::is);
            case KEY -> hasKey(value);
            case VALUE -> hasValue(value);
            case WRITE_MS -> lab.writeMillis() >= 0 && ClauseSyntax.fits(value, lab.writeMillis());
            case AMOUNT, ENTRY -> true; // compared by the keyword beside it
            case ANSWERED -> command.answer().filter(rightAnswer()::equalsIgnoreCase).isPresent();
            case REQUEST -> request.is(value);
            case RESULT -> ClauseSyntax.orNot(value, _ -> request.ok());
            case GUARD -> request.guards().contains(value);
            case RAN -> command.has(value);
            case EXIT -> ClauseSyntax.fits(value, command.exit());
            case SAID -> command.unwrapped().contains(value);
            case WRITE -> command.isWrite() && ClauseSyntax.orNot(value, _ -> command.exit() == 0);
            case READ -> command.has("ctl get " + value);
            case ANSWER -> command.returned(value);
            case SERIALIZABLE ->
                    (command.isSerializable() || request.isSerializable())
                            == Boolean.parseBoolean(value);
            case AT -> !endpoint().isEmpty() && ClauseSyntax.orNot(value, this::wasAt);
            default -> facts().compare(keyword, value).holds();
        };
    }

    private static <T> boolean counts(String amount, List<T> all, Predicate<T> which) {
        return ClauseSyntax.fits(amount, all.stream().filter(which).count());
    }

    private boolean leads(String who) {
        var leader = observation.scene().leader();
        if (leader.isEmpty()) {
            return who.equals(NONE);
        }
        return switch (who) {
            case "any" -> true;
            case "same" -> leader.equals(base.leader());
            case "other" -> !leader.equals(base.leader());
            default -> ClauseSyntax.orNot(who, leader::equals);
        };
    }

    private boolean hasTerm(String value) {
        long term = term(observation.scene());
        if (term == 0) {
            return false;
        }
        return switch (value.replaceAll(" by.*", "")) {
            case "same" -> term == term(base);
            case "higher" ->
                    term > term(base)
                            && ClauseSyntax.fits("at least 0" + digits(value), term - term(base));
            default -> ClauseSyntax.fits(value, term);
        };
    }

    private static String digits(String value) {
        return value.replaceAll("[^0-9]", "");
    }

    /** Returns the term of the named node, or else the leader's. */
    private long term(ObservedLab lab) {
        return lab.node(clauses.get(CheckKeyword.NODE).orElse(lab.leader()))
                .map(ObservedLab.Node::term)
                .orElse(0L);
    }

    private boolean hasFault(String words) {
        var faults = observation.scene().faults();
        return words.equals(NONE)
                ? faults.isEmpty()
                : faults.stream().anyMatch(it -> it.contains(words));
    }

    private boolean is(String state) {
        var name = clauses.get(CheckKeyword.NODE).orElse("");
        var lab = observation.scene();
        var node = lab.node(name).stream();
        var member = lab.member(name).stream();
        return switch (state) {
            case "running" -> node.anyMatch(ObservedLab.Node::runs);
            case "stopped" -> node.anyMatch(it -> it.state() == ObservedLab.State.STOPPED);
            case "paused" -> node.anyMatch(it -> it.state() == ObservedLab.State.PAUSED);
            case "healthy" -> node.anyMatch(ObservedLab.Node::isHealthy);
            case "isolated" -> lab.fact(LabFact.CUT, name).equals(Optional.of("both"));
            case "cut-in" -> lab.fact(LabFact.CUT, name).equals(Optional.of("in"));
            case "slow" -> lab.fact(LabFact.SLOW_DISK, name).isPresent();
            case "voter" -> member.anyMatch(it -> !it.learner());
            case "learner" -> member.anyMatch(ObservedLab.Member::learner);
            case "new" ->
                    member.anyMatch(
                            it -> base.members().stream().noneMatch(m -> m.id().equals(it.id())));
            default -> member.findAny().isPresent();
        };
    }

    /** Beside a request or write, that must name the key; alone, it must exist. */
    private boolean hasKey(String key) {
        if (clauses.get(CheckKeyword.REQUEST).isPresent()) {
            return observation.request().covers(key);
        }
        if (clauses.get(CheckKeyword.WRITE).isPresent()) {
            return observation.call().words().contains(key);
        }
        return clauses.get(CheckKeyword.VALUE).isPresent()
                || observation.scene().keys().containsKey(key);
    }

    /** Without a leader, a key is not known to be absent. */
    private boolean hasValue(String value) {
        var stored =
                observation
                        .scene()
                        .keys()
                        .get(placeholders.expand(clauses.get(CheckKeyword.KEY).orElse("")));
        if (stored == null) {
            return value.equals(NONE) && !observation.scene().leader().isEmpty();
        }
        return !value.equals(NONE) && ClauseSyntax.orNot(value, stored::equals);
    }

    private boolean wasAt(String who) {
        return endpoint().equals(who.equals("leader") ? observation.scene().leader() : who);
    }

    private String endpoint() {
        return observation.call().at() + observation.request().node(); // at most one is set
    }

    /** The answer that was right when the learner gave theirs. */
    private String rightAnswer() {
        return new LessonPlaceholders(observation.scene(), placeholders.values())
                .expand(clauses.get(CheckKeyword.ANSWERED).orElse(""));
    }

    FactComparator facts() {
        return new FactComparator(clauses, observation.scene(), base);
    }
}
