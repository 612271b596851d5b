package turtlelab.labctl.view;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.hand.Deed;
import turtlelab.classroom.picture.Picture;
import turtlelab.join.quorum.QuorumGuard;
import turtlelab.join.quorum.Verdict;
import turtlelab.join.quorum.Voters;

/**
 * A prediction of an action's effect, from the cluster view and the quorum guard's arithmetic. It contacts no node, so it returns at once, even in slow motion.
 */
record Foresight(Picture picture) {
    private static final Set<String> CUTS =
            Set.of("partition", "isolate", "halves", "bridge", "ring", "flap");
    private static final String HANDOVER = " catches up and becomes leader in a new term. Writes wait.";
    private static final String RESET =
            "The lesson begins again at step 1, with a new lab. The keys of this one are lost.";

    /**
 * Whether writes would continue, why, and which nodes would be unavailable.
 */
    record Prospect(boolean safe, String sentence, List<String> without) {}

    Prospect of(Deed deed) {
        var said = deed.words();
        var name = said.isEmpty() ? "" : said.getFirst();
        return switch (deed.verb()) {
            case KILL, PAUSE, ISOLATE -> losing(name);
            case CUT -> cutting(name, said.getLast());
            case REMOVE -> removing(name);
            case ADD -> adding();
            case START, RESUME -> harmless(returning(name));
            case SLOW -> harmless(slowing(name));
            case LEAD -> harmless(name + (leads(name) ? " is already the leader." : HANDOVER));
            case HEAL, HEAL_ALL -> harmless("Lagging members catch up with the leader.");
            case PUT -> asking("The write is committed once a majority has it on disk.", name);
            case GET -> asking("The read returns once a majority has confirmed the leader.", name);
            case LESSON_SOLVE -> harmless("The commands that solve this step are run for you.");
            case LESSON_RESET -> new Prospect(false, RESET, List.of());
            default -> harmless("");
        };
    }

    /** `labctl add` adds a learner and then promotes it. */
    private Prospect adding() {
        var learner = QuorumGuard.addLearner(voters(), learners());
        return told(learner.allowed() ? QuorumGuard.promote(voters()) : learner, "", List.of());
    }

    private Prospect losing(String name) {
        var verdict = QuorumGuard.lose(voters(), picture.partakers().contains(name) ? 1 : 0);
        return told(verdict, election(name, verdict), List.of(name));
    }

    private Prospect removing(String name) {
        if (!picture.voters().contains(name)) {
            return new Prospect(true, name + " is not a voter: the quorum is unchanged.", List.of(name));
        }
        var verdict = QuorumGuard.remove(voters(), picture.partakers().contains(name));
        return told(verdict, election(name, verdict), List.of(name));
    }

    private Prospect cutting(String one, String other) {
        int party =
                picture.voters().stream()
                        .filter(picture::answers)
                        .mapToInt(it -> reached(it, new Event.Link(one, other)))
                        .max()
                        .orElse(0);
        int quorum = voters().quorum();
        var sentence =
                "%s and %s would be partitioned. A candidate could get at most %d of the votes; quorum is %d."
                        .formatted(one, other, party, quorum);
        var left =
                picture.leader()
                        .filter(it -> it.equals(one) || it.equals(other))
                        .map(it -> it.equals(one) ? other : one);
        return new Prospect(party >= quorum, sentence, left.stream().toList());
    }

    /**
 * The number of responding voters with a two-way link to this one, including itself.
 */
    private int reached(String from, Event.Link more) {
        var cuts =
                Stream.concat(
                                Stream.of(more),
                                picture.faults().stream()
                                        .filter(it -> CUTS.contains(it.kind()))
                                        .flatMap(it -> it.links().stream()))
                        .toList();
        return (int)
                picture.voters().stream()
                        .filter(picture::answers)
                        .filter(to -> !cuts.contains(new Event.Link(from, to)))
                        .filter(to -> !cuts.contains(new Event.Link(to, from)))
                        .count();
    }

    /**
 * A node that is not a member may also be a new one, which joins when it starts.
 */
    private String returning(String name) {
        return picture.members().isEmpty() || picture.member(name).isPresent()
                ? name + " rejoins with its data, and catches up."
                : "%s is not a member. If it was removed, only `labctl replace %s` brings it back."
                        .formatted(name, name);
    }

    private String slowing(String name) {
        if (leads(name)) {
            return name + " is the leader: every write would wait for its slow links.";
        }
        long others = picture.partakers().stream().filter(it -> !it.equals(name)).count();
        return others >= voters().quorum()
                ? "The others are a majority without %s: only its own clients would wait."
                        .formatted(name)
                : "The majority needs %s: every write would wait for it.".formatted(name);
    }

    private Prospect asking(String how, String name) {
        return voters().hasQuorum() && picture.condition(name) == Event.Condition.HEALTHY
                ? harmless(how)
                : new Prospect(false, name + " cannot serve now: expect an error.", List.of());
    }

    private String election(String name, Verdict verdict) {
        return leads(name) && verdict.allowed() ? " The others would elect a new leader." : "";
    }

    private boolean leads(String name) {
        return picture.leader().filter(name::equals).isPresent();
    }

    private static Prospect told(Verdict verdict, String more, List<String> without) {
        var advice =
                switch (verdict) {
                    case Verdict.Allowed(var _, var warning) ->
                            warning.map(it -> " Warning: " + it + ".").orElse("");
                    case Verdict.Refused(var _, var cure) -> " Instead: " + cure + ".";
                };
        return new Prospect(verdict.allowed(), verdict.arithmetic() + more + advice, without);
    }

    private static Prospect harmless(String sentence) {
        return new Prospect(true, sentence, List.of());
    }

    private Voters voters() {
        int unstarted =
                (int)
                        picture.members().stream()
                                .filter(it -> !it.learner() && !it.started())
                                .count();
        return new Voters(
                picture.voters().size() - unstarted, unstarted, picture.partakers().size());
    }

    private int learners() {
        return (int) picture.members().stream().filter(Event.Member::learner).count();
    }
}
