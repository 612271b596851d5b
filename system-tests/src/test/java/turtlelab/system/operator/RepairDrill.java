package turtlelab.system.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.exec.ShellOutput;

/** A repair of one lab by a user who does what the advice says and nothing else, with the audits that judge it. */
final class RepairDrill {
    private static final int MAX_ROUNDS = 8;

    /** A command to type, a port to open, or a file to give back. */
    private static final Pattern STEP =
            Pattern.compile("`\\S*labctl ([^`]+)`|open the port ([\\d.]+:\\d+)|give \\S+ back to your user");

    final OperatedLab lab;
    final KeyLedger keys;
    final WipeAudit wipes;
    final StatementAudit statements;
    final CauseAudit causes = new CauseAudit();

    private final List<String> typed = new ArrayList<>();
    private boolean mayHideFlaw;

    /** What the user saw in one round. If it comes again, the advice has had no effect. */
    private record Round(List<String> steps, Set<Integer> running, Map<Integer, ClusterTruth.Answer> answers) {}

    RepairDrill(OperatedLab lab) {
        this.lab = lab;
        keys = new KeyLedger(lab);
        wipes = new WipeAudit(lab);
        statements = new StatementAudit(lab);
    }

    /** Creates the lab with these arguments of {@code labctl up}, writes the first keys, and returns its state. */
    ClusterTruth begin(String arguments, int keyCount) {
        lab.create(arguments);
        var truth = awaitFlawless();
        for (int i = 0; i < keyCount; i++) {
            keys.write(truth);
        }
        return truth;
    }

    /** Notes a mishap that labctl may rightly report while all nodes still serve, such as an expired certificate. */
    void noteHiddenFlaw() {
        mayHideFlaw = true;
    }

    void noteDamage(int node) {
        keys.noteDamage(node);
        wipes.noteSpoiled(node);
        noteHiddenFlaw();
    }

    void noteCopiedData(int node) {
        keys.noteDamage(node); // the source may be damaged, or be written to during the copy
        statements.noteCopiedData(node);
    }

    /**
     * Follows the advice until there is no more, checks the result, and returns the commands that were typed.
     *
     * @param prefersStatus whether the user follows doctor only when status has no advice
     */
    List<String> repair(boolean prefersStatus) throws IOException, InterruptedException {
        keys.takeInventory();
        var rounds = new ArrayList<Round>();
        while (true) {
            var verdicts = new VerdictAudit(lab, statements, mayHideFlaw).run();
            var ofStatus = findSteps(verdicts.status().output());
            boolean followsStatus = prefersStatus && !ofStatus.isEmpty();
            var steps = followsStatus ? ofStatus : findSteps(verdicts.doctor().output());
            if (steps.isEmpty()) {
                checkRepaired();
                assertThat(verdicts.doctor().exitCode())
                        .as("the exit code of doctor without advice")
                        .isZero();
                assertThat(typed).as("the advised commands").doesNotContain("down");
                causes.check();
                return typed;
            }
            var round = new Round(
                    steps, verdicts.truth().pids().keySet(), verdicts.truth().answers());
            assertThat(rounds.contains(round))
                    .as("the advice %s repeats without effect", steps)
                    .isFalse();
            rounds.add(round);
            assertThat(rounds.size()).as("the rounds of advice").isLessThanOrEqualTo(MAX_ROUNDS);
            causes.ask(lab, followsStatus ? "status" : "doctor");
            for (var step : steps) {
                take(step);
            }
        }
    }

    private static List<String> findSteps(String output) {
        var fixes = output.lines()
                .filter(it -> it.strip().startsWith("fix: "))
                .map(it -> it.replaceAll("\\(or `labctl remove [^)]*\\)", "")) // this user wants all nodes back
                .toList();
        var steps = fixes.stream()
                .flatMap(it -> STEP.matcher(it).results())
                .map(it -> it.group(1) == null ? it.group() : it.group(1))
                .toList();
        return fixes.stream().anyMatch(it -> it.contains(": either ")) ? List.of(choose(steps, output)) : steps;
    }

    /** The user knows the right value of each key, and so prefers the member that is shown to have them. */
    private static String choose(List<String> commands, String output) {
        return commands.stream()
                .min(Comparator.comparing(
                                (String it) -> KeyLedger.showsWrongValue(output, it.substring(it.lastIndexOf(' ') + 1)))
                        .thenComparingInt(it ->
                                output.split("absent on " + it.substring(it.lastIndexOf(' ') + 1), -1).length))
                .orElseThrow();
    }

    private void take(String step) throws IOException {
        if (step.startsWith("open the port ")) {
            lab.note("# " + step);
            lab.firewall().openPort(step.substring(step.lastIndexOf(' ') + 1));
        } else if (step.startsWith("give ")) {
            lab.denials().allow(Path.of(step.split(" ", -1)[1]));
        } else {
            typed.add(step);
            wipes.run(step);
        }
    }

    ClusterTruth awaitFlawless() {
        return eventually(
                "the lab is healthy", TestTimeouts.ofSeconds(30), () -> ClusterTruth.of(lab), ClusterTruth::isFlawless);
    }

    private void checkRepaired() throws IOException {
        assertThat(awaitFlawless().answers().keySet()).containsExactlyElementsOf(lab.nodes());
        var put = eventually(
                "a write succeeds",
                TestTimeouts.ofSeconds(15),
                () -> lab.etcdctl(1, "put -w json last value"),
                ShellOutput::succeeded);
        var request = "endpoint hashkv -w json --rev "
                + Json.read(put.out()).at("/header/revision").asLong();
        var hashes = new HashSet<String>();
        for (int node : lab.nodes()) {
            keys.check(node); // after its linearizable read, the node has applied the last write
            var hash = eventually(
                    "the hash is read",
                    TestTimeouts.ofSeconds(15),
                    () -> lab.etcdctl(node, request),
                    ShellOutput::succeeded);
            hashes.add(Json.read(hash.out()).requiredAt("/0/HashKV/hash").asText());
        }
        assertThat(hashes).as("the hashes of the repaired members").hasSize(1);
        assertThat(lab.firewall().closedPorts())
                .as("the closed ports that no advice has named")
                .isEmpty();
    }
}
