package turtlelab.classroom.lesson.check;

import static turtlelab.classroom.lesson.check.FactComparator.list;

import java.util.List;
import turtlelab.common.text.Printable;

/** A describer of what was observed in place of an unmet condition. It reveals no answers. */
record ObservationDescriber(StepHistory history, Clauses clauses) {
    private static final int MAX_REQUESTS = 3;
    private static final int MAX_TEXT = 60;

    /** One sentence about the clauses that do not hold now; may be empty. */
    String describe() {
        var all = history.observations();
        var now =
                new ConditionEvaluator(
                        clauses, all.getLast(), all.getFirst().scene(), history.placeholders());
        var phrases =
                clauses.values().keySet().stream()
                        .sorted()
                        .filter(it -> !now.holds(it, value(it)))
                        .map(it -> phrase(it, now))
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .toList();
        return phrases.isEmpty() ? "" : "Observed: " + String.join("; ", phrases) + ".";
    }

    private String value(CheckKeyword keyword) {
        return history.placeholders().expand(clauses.get(keyword).orElse(""));
    }

    private String phrase(CheckKeyword keyword, ConditionEvaluator now) {
        var lab = now.observation().scene();
        return switch (keyword) {
            case LEADER, TERM ->
                    lab.node(lab.leader())
                            .map(it -> it.name() + " leads in term " + it.term())
                            .orElse("no leader");
            case MEMBERS, VOTERS, LEARNERS ->
                    "members: "
                            + list(
                                    lab.members().stream()
                                            .map(ObservationDescriber::member)
                                            .toList());
            case RUNNING -> "running: " + list(lab.names(ObservedLab.Node::runs));
            case HEALTHY -> "healthy: " + list(lab.names(ObservedLab.Node::isHealthy));
            case CLUSTERS -> "cluster IDs: " + lab.clusters();
            case LOGS -> "behind: " + list(lab.behind());
            case FAULT, FAULTS, WHILE -> "faults: " + list(lab.faults());
            case NODE, IS -> node(lab, value(CheckKeyword.NODE));
            case KEY, VALUE ->
                    keyword == CheckKeyword.KEY && clauses.get(CheckKeyword.REQUEST).isPresent()
                            ? ""
                            : key(lab, value(CheckKeyword.KEY));
            case WRITE_MS ->
                    lab.writeMillis() < 0
                            ? "a test write failed"
                            : "a test write took " + lab.writeMillis() + " ms";
            case REQUEST -> "latest requests: " + list(requests());
            case ANSWERED ->
                    history.observations().reversed().stream()
                            .flatMap(it -> it.call().answer().stream())
                            .findFirst()
                            .map(it -> "you answered " + quote(it))
                            .orElse("no answer yet");
            default -> now.facts().compare(keyword, value(keyword)).observed();
        };
    }

    private List<String> requests() {
        return history.observations().reversed().stream()
                .map(LessonObservation::request)
                .filter(it -> !it.equals(ServedRequest.NONE))
                .map(ServedRequest::describe)
                .distinct()
                .limit(MAX_REQUESTS)
                .toList()
                .reversed();
    }

    private static String member(ObservedLab.Member member) {
        return (member.name().isEmpty() ? member.id() : member.name())
                + (member.learner() ? " (learner)" : "");
    }

    private static String key(ObservedLab lab, String key) {
        var value = lab.keys().get(key);
        return key + (value == null ? " was not found" : " is " + quote(value));
    }

    private static String node(ObservedLab lab, String name) {
        var state =
                lab.node(name)
                        .map(
                                it ->
                                        switch (it.state()) {
                                            case STOPPED -> "is stopped";
                                            case PAUSED -> "is paused";
                                            case LOST -> "has no leader or does not respond";
                                            case BEHIND, CURRENT -> "is healthy";
                                        });
        var role = lab.member(name).map(it -> (it.learner() ? "learner " : "voter ") + it.id());
        return "%s (%s) %s"
                        .formatted(
                                name,
                                role.orElse("not listed as a member"),
                                state.orElse("does not exist"))
                + (lab.faults().isEmpty() ? "" : "; faults: " + list(lab.faults()));
    }

    /** Shortens a user's text, and keeps it from being read as markup or by the terminal. */
    static String quote(String text) {
        var plain = Printable.line(text, " ").replace('`', '\'');
        var cut = plain.length() > MAX_TEXT ? plain.substring(0, MAX_TEXT) + "…" : plain;
        return cut.isBlank() ? "empty" : cut.matches("[a-zA-Z0-9]+") ? cut : "`" + cut + "`";
    }
}
