package turtlelab.classroom.view;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.classroom.action.LabAction;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.incident.IncidentScore;
import turtlelab.classroom.state.LabViewState;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;
import turtlelab.common.quorum.Voters;

/**
 * A prediction of an action's effect, from the cluster view and the quorum guard's arithmetic. It
 * contacts no node, so it returns at once, even in slow motion.
 */
record ActionPreview(LabViewState view) {
    private static final Set<String> PARTITION_KINDS =
            Set.of("partition", "isolate", "halves", "bridge", "ring", "flap");
    private static final String TRANSFER = " catches up and becomes leader in a new term. Writes wait.";
    private static final String RESET =
            "The lesson begins again at step 1, with a new lab. The keys of this one are lost.";
    private static final String DEAD_END = "This ends the step: you would have to retry it. ";
    private static final String GIVE_UP =
            "The incident ends and its cause is shown. Unless it is repaired, it scores 0.";

    /** Whether writes would continue, why, and which nodes would be unavailable. */
    record Prediction(boolean safe, String sentence, List<String> without) {}

    Prediction of(LabAction action) {
        var verb = action.verb().name().toLowerCase(Locale.ROOT);
        var subject = action.words().isEmpty() ? "" : action.words().getLast();
        var effect = ofCluster(action);
        return view.findWarning(verb)
                .or(() -> view.findWarning(verb + " " + subject))
                .map(_ -> new Prediction(false, (DEAD_END + effect.sentence()).strip(), effect.without()))
                .orElse(effect);
    }

    private Prediction ofCluster(LabAction action) {
        var args = action.words();
        var name = args.isEmpty() ? "" : args.getFirst();
        return switch (action.verb()) {
            case KILL, PAUSE, ISOLATE -> losing(name);
            case CUT -> partitioning(name, args.getLast());
            case PARTITION -> splitting(List.of(name.split(",", -1)));
            case DROP_INBOUND -> losing(name, " would still send, but receive nothing. ");
            case DROP_OUTBOUND -> losing(name, " would still receive, but reach no peer. ");
            case DISK_FULL -> losing(name, " would exit at its next write. ");
            case TIME_TIMEOUT -> harmless("The election timer of " + name + " expires at once.");
            case DISK_SLOW -> harmless("Each fsync of " + name + " would take longer.");
            case INCIDENT_HINT -> harmless("A hint costs " + IncidentScore.HINT_COST + " points.");
            case INCIDENT_GIVE_UP -> new Prediction(false, GIVE_UP, List.of());
            case REMOVE -> removing(name);
            case REPLACE -> harmless(name + " joins as a new member without its old data, and catches up.");
            case ADD -> adding();
            case START, RESUME -> harmless(returning(name));
            case SLOW -> harmless(slowing(name));
            case LEAD -> harmless(name + (leads(name) ? " is already the leader." : TRANSFER));
            case HEAL, HEAL_ALL -> harmless("Lagging members catch up with the leader.");
            case PUT, DELETE -> requesting("The write is committed once a majority has it on disk.", name);
            case GET -> requesting("The read returns once a majority has confirmed the leader.", name);
            case LESSON_SOLVE -> harmless("The commands that solve this step are run for you.");
            case LESSON_RETRY -> harmless("Step " + name + " begins with a new lab, after the earlier solutions.");
            case LESSON_RESET -> new Prediction(false, RESET, List.of());
            default -> harmless("");
        };
    }

    /** `labctl add` adds a learner and then promotes it. */
    private Prediction adding() {
        var learner = QuorumGuard.addLearner(voters(), learners());
        return fromDecision(learner.allowed() ? QuorumGuard.promote(voters()) : learner, "", List.of());
    }

    private Prediction losing(String name) {
        var decision = QuorumGuard.lose(voters(), view.activeVoters().contains(name) ? 1 : 0);
        return fromDecision(decision, election(name, decision), List.of(name));
    }

    private Prediction losing(String name, String how) {
        var loss = losing(name);
        return new Prediction(loss.safe(), name + how + loss.sentence(), loss.without());
    }

    private Prediction splitting(List<String> group) {
        long inside = view.activeVoters().stream().filter(group::contains).count();
        long outside = view.activeVoters().size() - inside;
        int quorum = voters().quorum();
        var without = view.nodes().stream().filter(it -> (group.contains(it) ? inside : outside) < quorum);
        return new Prediction(
                Math.max(inside, outside) >= quorum,
                "The two sides would have %d and %d active voters; quorum is %d.".formatted(inside, outside, quorum),
                without.toList());
    }

    private Prediction removing(String name) {
        if (!view.voters().contains(name)) {
            return new Prediction(true, name + " is not a voter: the quorum is unchanged.", List.of(name));
        }
        var decision = QuorumGuard.remove(voters(), view.activeVoters().contains(name));
        return fromDecision(decision, election(name, decision), List.of(name));
    }

    private Prediction partitioning(String one, String other) {
        int votes = view.voters().stream()
                .filter(view::responds)
                .mapToInt(it -> reachableVoters(it, new LabEvent.Link(one, other)))
                .max()
                .orElse(0);
        int quorum = voters().quorum();
        var sentence = "%s and %s would be partitioned. A candidate could get at most %d of the votes; quorum is %d."
                .formatted(one, other, votes, quorum);
        var left =
                view.leader().filter(it -> it.equals(one) || it.equals(other)).map(it -> it.equals(one) ? other : one);
        return new Prediction(votes >= quorum, sentence, left.stream().toList());
    }

    /** The number of responding voters with a two-way link to this one, including itself. */
    private int reachableVoters(String from, LabEvent.Link more) {
        var cuts = Stream.concat(
                        Stream.of(more),
                        view.faults().stream()
                                .filter(it -> PARTITION_KINDS.contains(it.kind()))
                                .flatMap(it -> it.links().stream()))
                .toList();
        return (int) view.voters().stream()
                .filter(view::responds)
                .filter(to -> !cuts.contains(new LabEvent.Link(from, to)))
                .filter(to -> !cuts.contains(new LabEvent.Link(to, from)))
                .count();
    }

    /** A node that is not a member may also be a new one, which joins when it starts. */
    private String returning(String name) {
        return view.members().isEmpty() || view.member(name).isPresent()
                ? name + " rejoins with its data, and catches up."
                : "%s is not a member. If it was removed, only `labctl replace %s` brings it back."
                        .formatted(name, name);
    }

    private String slowing(String name) {
        if (leads(name)) {
            return name + " is the leader: every write would wait for its slow links.";
        }
        long others =
                view.activeVoters().stream().filter(it -> !it.equals(name)).count();
        return others >= voters().quorum()
                ? "The others are a majority without %s: only its own clients would wait.".formatted(name)
                : "The majority needs %s: every write would wait for it.".formatted(name);
    }

    private Prediction requesting(String how, String name) {
        return voters().hasQuorum() && view.condition(name) == LabEvent.Health.HEALTHY
                ? harmless(how)
                : new Prediction(false, name + " cannot serve now: expect an error.", List.of());
    }

    private String election(String name, QuorumVerdict decision) {
        return leads(name) && decision.allowed() ? " The others would elect a new leader." : "";
    }

    private boolean leads(String name) {
        return view.leader().filter(name::equals).isPresent();
    }

    private static Prediction fromDecision(QuorumVerdict decision, String more, List<String> without) {
        var advice = switch (decision) {
            case QuorumVerdict.Allowed(var _, var warning) ->
                warning.map(it -> " Warning: " + it + ".").orElse("");
            case QuorumVerdict.Refused(var _, var fix) -> " Instead: " + fix + ".";
        };
        return new Prediction(decision.allowed(), decision.arithmetic() + more + advice, without);
    }

    private static Prediction harmless(String sentence) {
        return new Prediction(true, sentence, List.of());
    }

    private Voters voters() {
        int unstarted = (int) view.members().stream()
                .filter(it -> !it.learner() && !it.started())
                .count();
        return new Voters(
                view.voters().size() - unstarted, unstarted, view.activeVoters().size());
    }

    private int learners() {
        return (int) view.members().stream().filter(LabEvent.Member::learner).count();
    }
}
