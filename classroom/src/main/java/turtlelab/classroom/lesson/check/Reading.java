package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.function.Predicate;

/**
 * An evaluator of check keywords against one observation.
 */
record Reading(Clauses clauses, Moment moment, Scene base, Names names) {
    private static final String NONE = "none";

    boolean holds(Word word, String value) {
        var scene = moment.scene();
        var call = moment.call();
        return switch (word) {
            case LEADER -> leads(value);
            case TERM -> hasTerm(value);
            case MEMBERS -> Form.fits(value, scene.members().size());
            case VOTERS -> counts(value, scene.members(), it -> !it.learner());
            case LEARNERS -> counts(value, scene.members(), Scene.Member::learner);
            case RUNNING -> counts(value, scene.nodes(), Scene.Node::runs);
            case HEALTHY -> counts(value, scene.nodes(), Scene.Node::isHealthy);
            case CLUSTERS -> Form.fits(value, scene.clusters());
            case LOGS -> !scene.nodes().isEmpty() && scene.behind().isEmpty();
            case FAULT, WHILE -> Form.orNot(value, this::hasFault);
            case FAULTS -> Form.fits(value, scene.faults().size());
            case NODE -> scene.node(value).isPresent();
            case IS -> Form.orNot(value, this::is);
            case KEY -> hasKey(value);
            case VALUE -> hasValue(value);
            case WRITE_MS -> scene.writeMillis() >= 0 && Form.fits(value, scene.writeMillis());
            case RAN -> call.has(value);
            case EXIT -> Form.fits(value, call.exit());
            case SAID -> call.unwrapped().contains(value);
            case WRITE -> call.isWrite() && Form.orNot(value, _ -> call.exit() == 0);
            case READ -> call.has("ctl get " + value);
            case ANSWER -> call.answered(value);
            case SERIALIZABLE -> call.isSerializable() == Boolean.parseBoolean(value);
            case AT -> !call.at().isEmpty() && Form.orNot(value, this::wasAt);
        };
    }

    private static <T> boolean counts(String amount, List<T> all, Predicate<T> which) {
        return Form.fits(amount, all.stream().filter(which).count());
    }

    private boolean leads(String who) {
        var leader = moment.scene().leader();
        if (leader.isEmpty()) {
            return who.equals(NONE);
        }
        return switch (who) {
            case "any" -> true;
            case "same" -> leader.equals(base.leader());
            case "other" -> !leader.equals(base.leader());
            default -> Form.orNot(who, leader::equals);
        };
    }

    private boolean hasTerm(String value) {
        long term = term(moment.scene());
        if (term == 0) {
            return false;
        }
        return switch (value.replaceAll(" by.*", "")) {
            case "same" -> term == term(base);
            case "higher" ->
                    term > term(base) && Form.fits("at least 0" + digits(value), term - term(base));
            default -> Form.fits(value, term);
        };
    }

    private static String digits(String value) {
        return value.replaceAll("[^0-9]", "");
    }

    /**
 * Returns the term of the named node, or else the leader's.
 */
    private long term(Scene scene) {
        return scene.node(clauses.get(Word.NODE).orElse(scene.leader()))
                .map(Scene.Node::term)
                .orElse(0L);
    }

    private boolean hasFault(String words) {
        var faults = moment.scene().faults();
        return words.equals(NONE)
                ? faults.isEmpty()
                : faults.stream().anyMatch(it -> it.contains(words));
    }

    private boolean is(String standing) {
        var name = clauses.get(Word.NODE).orElse("");
        var node = moment.scene().node(name).stream();
        var member = moment.scene().member(name).stream();
        return switch (standing) {
            case "running" -> node.anyMatch(Scene.Node::runs);
            case "stopped" -> node.anyMatch(it -> it.state() == Scene.State.STOPPED);
            case "paused" -> node.anyMatch(it -> it.state() == Scene.State.PAUSED);
            case "healthy" -> node.anyMatch(Scene.Node::isHealthy);
            case "voter" -> member.anyMatch(it -> !it.learner());
            case "learner" -> member.anyMatch(Scene.Member::learner);
            case "new" ->
                    member.anyMatch(
                            it -> base.members().stream().noneMatch(m -> m.id().equals(it.id())));
            default -> member.findAny().isPresent();
        };
    }

    /**
 * With {@code write}, the key must have been written; alone, it must exist.
 */
    private boolean hasKey(String key) {
        if (clauses.get(Word.WRITE).isPresent()) {
            return moment.call().words().contains(key);
        }
        return clauses.get(Word.VALUE).isPresent() || moment.scene().keys().containsKey(key);
    }

    /**
 * Without a leader, a key is not known to be absent.
 */
    private boolean hasValue(String value) {
        var stored = moment.scene().keys().get(names.in(clauses.get(Word.KEY).orElse("")));
        if (stored == null) {
            return value.equals(NONE) && !moment.scene().leader().isEmpty();
        }
        return !value.equals(NONE) && Form.orNot(value, stored::equals);
    }

    private boolean wasAt(String who) {
        return moment.call().at().equals(who.equals("leader") ? moment.scene().leader() : who);
    }
}
