package turtlelab.labctl.view;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.classroom.hand.Deed;
import turtlelab.classroom.picture.Picture;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LabFailure;

/**
 * A translator from page actions to labctl command lines.
 */
record Wording(Picture picture, Function<String, String> endpoints) {
    private static final String SLOW = "200ms";

    /**
 * The arguments after {@code labctl}.
 * @throws LabFailure when the action is impossible in this cluster state
 */
    List<String> of(Deed deed) {
        var said = deed.words();
        return switch (deed.verb()) {
            case KILL -> line("kill", node(said, 0));
            case PAUSE -> line("pause", node(said, 0));
            case RESUME -> line("resume", node(said, 0));
            case START -> line("start", node(said, 0));
            case ISOLATE -> line("fault add isolate", node(said, 0));
            case CUT -> line("fault add partition", node(said, 0), "/", node(said, 1));
            case SLOW -> line("fault add delay", node(said, 0), SLOW);
            case HEAL -> line("fault heal", said.getFirst());
            case HEAL_ALL -> line("fault heal --all");
            case ADD -> line("add");
            case REMOVE -> line("ctl --endpoints", atLeader(), "member", "remove", id(said));
            case LEAD -> line("ctl --endpoints", atLeader(), "move-leader", id(said));
            case PUT -> call("put", said);
            case GET -> call("get", said);
            case TIME_FULL -> line("time normal");
            case TIME_TENTH -> line("time 0.1x");
            case TIME_HUNDREDTH -> line("time 0.01x");
            case TIME_HAND -> line("time manual");
            case TIME_NEXT -> line("time next");
            case LET_GO -> line("time deliver", said.getFirst());
            case LOSE -> line("time drop", said.getFirst());
            case LESSON_START -> line("lesson start", said.getFirst());
            case LESSON_PREDICT -> line("lesson predict", said.getFirst());
            case LESSON_CHECK -> line("lesson check");
            case LESSON_HINT -> line("lesson hint");
            case LESSON_SOLVE -> line("lesson solve");
            case LESSON_RESET -> line("lesson reset");
            case LESSON_NEXT -> line("lesson next");
        };
    }

    /**
 * The command line, quoted for a shell.
 */
    static String typed(List<String> words) {
        return "labctl " + Command.of(words).shown();
    }

    private List<String> call(String verb, List<String> said) {
        var texts = said.subList(1, said.size());
        var words = new ArrayList<>(line("ctl --endpoints", endpoints.apply(node(said, 0)), verb));
        if (texts.stream().anyMatch(it -> it.startsWith("-"))) {
            words.add("--");
        }
        words.addAll(texts);
        return words;
    }

    private String node(List<String> said, int place) {
        var name = said.get(place);
        if (!picture.nodes().contains(name)) {
            throw refusal("the lab has no node " + name);
        }
        return name;
    }

    private String id(List<String> said) {
        return picture.member(said.getFirst())
                .orElseThrow(() -> refusal(said.getFirst() + " is not a member of the cluster"))
                .id();
    }

    private String atLeader() {
        return endpoints.apply(
                picture.leader()
                        .orElseThrow(() -> refusal("the cluster has no leader: bring a majority back")));
    }

    private static LabFailure refusal(String why) {
        return new LabFailure(LabFailure.Kind.CONFIGURATION, why);
    }

    private static List<String> line(String fixed, String... more) {
        return Stream.concat(Stream.of(fixed.split(" ", -1)), Stream.of(more)).toList();
    }
}
