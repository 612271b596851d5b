package turtlelab.labctl.cli.membership;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.Json;
import turtlelab.common.quorum.Voters;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.quorum.QuorumCalculation;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl quorum}. */
@Command(
        name = "quorum",
        header = "Calculate how many members may fail, and which change is safe.",
        description = "Evaluates the steps in this order: remove dead members, remove live ones, add."
                + " An added member counts toward the quorum at once, even if it never starts."
                + " Exits with 2 when a step is not safe.",
        footer = {
            "%nExamples:",
            "  labctl quorum --members 3",
            "  labctl quorum --members 5 --down 2 --add 1",
            "  labctl quorum --members 3 --down 1 --remove-dead 1 --add 1 --learner"
        })
public final class QuorumCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(names = "--members", required = true, paramLabel = "N", description = "The number of voting members.")
    private int members;

    @Option(names = "--down", paramLabel = "N", description = "Voters that are down.")
    private int down;

    @Option(names = "--remove-dead", paramLabel = "N", description = "Dead members to remove.")
    private int removeDead;

    @Option(names = "--remove", paramLabel = "N", description = "Live members to remove.")
    private int remove;

    @Option(names = "--add", paramLabel = "N", description = "Members to add, one at a time.")
    private int add;

    @Option(
            names = "--learner",
            description = "Add the new members as learners, and promote them when they have caught up.")
    private boolean learner;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        check(members >= 1 && members <= 99, "--members: use 1 to 99");
        check(down >= 0 && down <= members, "--down: use 0 to " + members);
        check(removeDead >= 0 && remove >= 0 && add >= 0 && add <= 99, "--remove-dead, --remove, --add: use 0 to 99");
        var result = QuorumCalculation.of(
                Voters.of(members, down), new QuorumCalculation.Plan(removeDead, remove, add, learner));
        var out = options.session().streams().out();
        if (json) {
            out.println(Json.write(result));
        } else {
            result.lines().forEach(out::println);
        }
        return result.allowed() ? ExitCodes.OK : ExitCodes.REFUSED;
    }

    private static void check(boolean condition, String message) {
        if (!condition) {
            throw OptionValues.invalid(message);
        }
    }
}
