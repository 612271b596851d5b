package turtlelab.classroom.lesson.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.slowmotion.MessageSelector;
import turtlelab.classroom.slowmotion.Move;

/**
 * The moves that a step's solution makes while time is paused. As long as a participant has made the same moves, the
 * rest of the solution still finishes the step.
 */
record SolutionRoute(List<Leg> legs) {

    private static final List<String> FILTERS = List.of("--from", "--to", "--among", "--kind");

    /** The moves of one line. */
    sealed interface Leg {}

    /** Deliveries or drops. */
    record Messages(Move.Kind kind, MessageSelector selector, MessageSelector.Scope scope) implements Leg {

        private Outcome follow(List<Move> moves) {
            int wanted = scope == MessageSelector.Scope.OLDEST
                    ? 1
                    : select(moves.getFirst()).size();
            int count = 0;
            for (var move : moves) {
                var selected = select(move);
                if (scope == MessageSelector.Scope.UNTIL_IDLE ? selected.isEmpty() : count == wanted) {
                    return new Outcome(count, true);
                }
                if (!isNext(move, selected)) {
                    return new Outcome(count, false);
                }
                count++;
            }
            return new Outcome(count, scope != MessageSelector.Scope.UNTIL_IDLE && count == wanted);
        }

        private List<List<String>> select(Move move) {
            return move.held().stream().filter(selector::matches).toList();
        }

        /** The order of the messages matters only at one receiver. */
        private boolean isNext(Move move, List<List<String>> selected) {
            if (move.kind() != kind || !move.words().getLast().equals("0")) {
                return false;
            }
            var name = move.words().subList(0, 3);
            return selected.stream()
                    .filter(it ->
                            scope == MessageSelector.Scope.OLDEST || it.get(1).equals(name.get(1)))
                    .findFirst()
                    .equals(Optional.of(name));
        }
    }

    /** Any other move. Requests differ in their flags, so they are compared by their verb and key. */
    record Single(Move move) implements Leg {
        private Outcome follow(Move made) {
            boolean isSame = made.kind() == move.kind() && made.subject().equals(move.subject());
            return new Outcome(isSame ? 1 : 0, isSame);
        }
    }

    private record Outcome(int moves, boolean isComplete) {}

    /**
     * How far a participant has followed the route.
     *
     * @param moves the number of moves before the first that leaves it
     * @param rest the legs that were not completed by then
     */
    record Position(int moves, List<Leg> rest) {}

    static SolutionRoute of(List<LessonLine> lines) {
        var legs = new ArrayList<Leg>();
        for (var line : lines) {
            if (line instanceof LessonLine.Background(var run)) {
                legs.addAll(parse(run.args()));
            } else if (line instanceof LessonLine.Run run) {
                legs.addAll(parse(run.args()));
            }
        }
        return new SolutionRoute(legs);
    }

    private static List<? extends Leg> parse(List<String> args) {
        if (!args.getFirst().equals("time") || args.size() == 1) {
            return Move.kindOf(ParsedCommand.ofRecorded(args)).map(it -> single(it, args)).stream()
                    .toList();
        }
        return switch (args.get(1)) {
            case "deliver" -> List.of(parseMessages(Move.Kind.DELIVER, args));
            case "drop" -> List.of(parseMessages(Move.Kind.DROP, args));
            case "timeout" ->
                args.stream()
                        .skip(2)
                        .map(it -> single(Move.Kind.TIMEOUT, List.of(it)))
                        .toList();
            case "next" -> List.of(single(Move.Kind.NEXT, List.of()));
            case "manual", "--json" -> List.of();
            default -> List.of(single(Move.Kind.RESUME, List.of()));
        };
    }

    private static Single single(Move.Kind kind, List<String> words) {
        return new Single(new Move(kind, words, Map.of(), false));
    }

    private static Messages parseMessages(Move.Kind kind, List<String> args) {
        var words = args.stream().flatMap(it -> Stream.of(it.split("=", 2))).toList();
        var values = new HashMap<String, List<String>>();
        for (int i = 0; i + 1 < words.size(); i++) {
            if (FILTERS.contains(words.get(i))) {
                values.put(words.get(i), List.of(words.get(i + 1).split(",", -1)));
            }
        }
        var among = values.getOrDefault("--among", List.of());
        var selector = new MessageSelector(
                Optional.empty(),
                values.getOrDefault("--from", among),
                values.getOrDefault("--to", among),
                values.getOrDefault("--kind", List.of()));
        var scope = words.contains("--all") ? MessageSelector.Scope.ALL : MessageSelector.Scope.OLDEST;
        return new Messages(kind, selector, words.contains("--until-idle") ? MessageSelector.Scope.UNTIL_IDLE : scope);
    }

    /** Compares the route with the moves that were made in its step. */
    Position follow(List<Move> moves) {
        int followed = 0;
        int completed = 0;
        while (completed < legs.size() && followed < moves.size()) {
            var outcome = switch (legs.get(completed)) {
                case Messages it -> it.follow(moves.subList(followed, moves.size()));
                case Single it -> it.follow(moves.get(followed));
            };
            followed += outcome.moves();
            if (!outcome.isComplete()) {
                break;
            }
            completed++;
        }
        return new Position(followed, legs.subList(completed, legs.size()));
    }
}
