package turtlelab.classroom.lesson.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.slowmotion.Move;

class SolutionRouteTest {
    private static final List<String> TO_2 = List.of("turtle1", "turtle2", "append");
    private static final List<String> TO_3 = List.of("turtle1", "turtle3", "append");

    /** A move is its kind and its words. A message is named by its receiver, followed by those of the held ones. */
    private static Move parse(String text) {
        var words = List.of(text.strip().split(" ", -1));
        var kind = Move.Kind.valueOf(words.getFirst());
        var rest = words.subList(1, words.size());
        if (kind != Move.Kind.DELIVER && kind != Move.Kind.DROP) {
            return new Move(kind, rest, Map.of(), false);
        }
        var messages = rest.stream().map(it -> it.equals("2") ? TO_2 : TO_3).toList();
        var name = Stream.concat(messages.getFirst().stream(), Stream.of("0")).toList();
        return new Move(kind, name, Map.of(), false, 1, messages.subList(1, messages.size()), "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            time timeout turtle2 turtle3; time next | TIMEOUT turtle2; TIMEOUT turtle3; NEXT | 3 | 0
            time timeout turtle2                    | TIMEOUT turtle3                        | 0 | 1
            time manual; time; status; time normal  | RESUME                                 | 1 | 0
            ctl put a b --endpoints={turtle1}       | REQUEST ctl put a c                    | 1 | 0
            ctl put a b                             | REQUEST ctl put b b                    | 0 | 1
            ctl lease grant 5; kill turtle1         | REQUEST ctl lease grant 5              | 1 | 1
            time deliver; time drop                 | DELIVER 2 2 3; DROP 3 3                | 2 | 0
            time deliver                            | DELIVER 3 2 3                          | 0 | 1
            time deliver                            | DROP 2 2 3                             | 0 | 1
            time deliver --to turtle3               | DELIVER 3 2 3                          | 1 | 0
            time deliver --from=turtle2             | DELIVER 3 3                            | 0 | 1
            time deliver --all                      | DELIVER 3 2 3                          | 1 | 1
            time deliver --all                      | DELIVER 3 2 3; DELIVER 2 2             | 2 | 0
            time deliver --until-idle               | DELIVER 2 2                            | 1 | 1
            time deliver --until-idle; time next    | DELIVER 2 2; NEXT                      | 2 | 0
            """)
    void theRouteIsFollowedUpToTheFirstOtherMove(String solution, String moves, int followed, int legsLeft) {
        var lines = Stream.of(solution.split("; ", -1))
                .<LessonLine>map(it -> new LessonLine.Run(List.of(it.split(" ", -1)), false, ""))
                .toList();

        var position = SolutionRoute.of(lines)
                .follow(Stream.of(moves.split(";", -1))
                        .map(SolutionRouteTest::parse)
                        .toList());

        assertThat(position.moves()).isEqualTo(followed);
        assertThat(position.rest()).hasSize(legsLeft);
    }
}
