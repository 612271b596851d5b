package turtlelab.classroom.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.classroom.action.LabAction;
import turtlelab.classroom.state.LabViewState;
import turtlelab.common.host.UserShell;
import turtlelab.drivers.exec.LabException;

/** A translator from page actions to labctl command lines. */
record ActionCommands(LabViewState view, Function<String, String> endpoints) {
    private static final String ADDED_LATENCY = "200ms";
    private static final String FSYNC_LATENCY = "500ms";

    /**
     * The arguments after {@code labctl}.
     *
     * @throws LabException when the action is impossible in this cluster state
     */
    List<String> of(LabAction action) {
        var params = action.words();
        return switch (action.verb()) {
            case KILL, PAUSE, RESUME, START, REPLACE -> line(lineNamedBy(action).getFirst(), node(params, 0));
            case ISOLATE -> line("fault add isolate", node(params, 0));
            case CUT -> line("fault add partition", node(params, 0), "/", node(params, 1));
            case SLOW -> line("fault add delay", node(params, 0), ADDED_LATENCY);
            case PARTITION -> partition(List.of(params.getFirst().split(",", -1)));
            case DROP_INBOUND -> line("fault add isolate", node(params, 0), "--one-way", "in");
            case DROP_OUTBOUND -> line("fault add isolate", node(params, 0), "--one-way", "out");
            case DISK_SLOW -> line("fault add disk-slow", node(params, 0), FSYNC_LATENCY);
            case DISK_FULL -> line("fault add disk-full", node(params, 0));
            case HEAL -> line("fault heal", params.getFirst());
            case HEAL_ALL -> line("fault heal --all");
            case REMOVE -> line("ctl --endpoints", leaderUrl(), "member", "remove", id(params));
            case LEAD -> line("ctl --endpoints", leaderUrl(), "move-leader", id(params));
            case PUT -> call("put", params);
            case GET -> call("get", params);
            case GET_SERIALIZABLE -> call("get --consistency=s", params);
            case DELETE -> call("del", params);
            case TIME_TIMEOUT -> line("time timeout", node(params, 0));
            case TIME_FULL -> line("time normal");
            case TIME_TENTH -> line("time 0.1x");
            case TIME_HUNDREDTH -> line("time 0.01x");
            case TIME_HAND -> line("time manual");
            case LET_GO -> line("time deliver", params.getFirst());
            case LOSE -> line("time drop", params.getFirst());
            case DELIVER_ALL -> line("time deliver --all");
            case DROP_ALL -> line("time drop --all");
            case LESSON_UNDO_FROM -> line("lesson undo --from", params.getFirst());
            case LESSON_RETRY -> line("lesson retry --step", params.getFirst());
            case LESSON_START -> line("lesson start", params.getFirst());
            case LESSON_START_ETCD -> line("lesson start --engine etcd", params.getFirst());
            case LESSON_RUN -> line("lesson run", params.getFirst());
            case LESSON_ANSWER -> line("lesson answer --", params.getFirst());
            case LESSON_PREDICT -> line("lesson predict", params.getFirst());
            case LESSON_CHECK, LESSON_HINT, LESSON_SOLVE, LESSON_UNDO -> lineNamedBy(action);
            case LESSON_RESET, LESSON_NEXT, INCIDENT_HINT, INCIDENT_FINISH, TIME_NEXT, ADD -> lineNamedBy(action);
            case ACCEPT_OFFER -> line(params.getFirst());
            case INCIDENT_START -> line("incident start", params.getFirst());
            case INCIDENT_START_ETCD -> line("incident start --engine etcd", params.getFirst());

            case RAISE_HAND -> line("room help");
            case LOWER_HAND -> line("room help --lower");
            case INCIDENT_GIVE_UP -> line("incident finish --give-up");
        };
    }

    private static List<String> lineNamedBy(LabAction action) {
        return List.of(action.verb().name().toLowerCase(Locale.ROOT).split("_", -1));
    }

    /** The command line, quoted for a shell. */
    static String commandLine(List<String> args) {
        return "labctl " + UserShell.current().join(args);
    }

    private List<String> partition(List<String> group) {
        var others = view.nodes().stream().filter(it -> !group.contains(it)).toList();
        if (others.isEmpty() || !view.nodes().containsAll(group)) {
            throw LabException.invalid("choose some of the lab's nodes, but not all");
        }
        return line("fault add partition", String.join(",", group), "/", String.join(",", others));
    }

    private List<String> call(String command, List<String> params) {
        var texts = params.subList(1, params.size());
        var args = new ArrayList<>(line("ctl --endpoints", endpoints.apply(node(params, 0))));
        args.addAll(line(command));
        if (texts.stream().anyMatch(it -> it.startsWith("-"))) {
            args.add("--");
        }
        args.addAll(texts);
        return args;
    }

    private String node(List<String> params, int index) {
        var name = params.get(index);
        if (!view.nodes().contains(name)) {
            throw LabException.invalid("the lab has no node " + name);
        }
        return name;
    }

    private String id(List<String> params) {
        return view.member(params.getFirst())
                .orElseThrow(() -> LabException.invalid(params.getFirst() + " is not a member of the cluster"))
                .id();
    }

    private String leaderUrl() {
        return endpoints.apply(view.leader()
                .orElseThrow(() -> LabException.invalid("the cluster has no leader: bring a majority back")));
    }

    private static List<String> line(String fixed, String... more) {
        return Stream.concat(Stream.of(fixed.split(" ", -1)), Stream.of(more)).toList();
    }
}
