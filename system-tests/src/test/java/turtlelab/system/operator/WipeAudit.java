package turtlelab.system.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;

/** A check that no advised command gives up a member whose data is usable. Data is usable until a mishap spoils it. */
final class WipeAudit {
    private final OperatedLab lab;
    private final Set<Integer> spoiled = new HashSet<>();
    private int absentVoters;

    WipeAudit(OperatedLab lab) {
        this.lab = lab;
    }

    /** Notes that a node may be unable to take part with the data that it has. */
    void noteSpoiled(int node) {
        spoiled.add(node);
        // Without a majority, the cluster must be founded again, and only the ledger can judge from whose data.
        if (2 * countUsable() <= lab.nodes().size()) {
            spoiled.addAll(lab.nodes());
        }
    }

    /** Notes that the quorum has grown by a voter that does not run. */
    void noteAbsentVoter() {
        absentVoters++;
    }

    /** Runs a command of labctl, and fails if a usable member has another data directory afterwards. */
    void run(String command) throws IOException {
        if (command.contains("--force-new-cluster")) {
            assertThat(2 * countUsable())
                    .as("twice the usable members that `labctl %s` gives up", command)
                    .isLessThanOrEqualTo(lab.nodes().size() + absentVoters);
            lab.nodes().stream().filter(it -> !command.contains("turtle" + it)).forEach(spoiled::add);
        }
        var usable = lab.nodes().stream().filter(it -> !spoiled.contains(it)).toList();
        var directories = new TreeMap<Path, String>();
        for (int node : usable) {
            var member = lab.files(node).data().resolve("member");
            if (Files.isDirectory(lab.files(node).wal())) {
                directories.put(member, identify(member));
            }
        }
        var output = lab.labctl(command).output();
        var wiped = new ArrayList<String>();
        usable.stream()
                .map(it -> "turtle" + it)
                .filter(it -> output.contains(it + ": wiped"))
                .forEach(wiped::add);
        for (var directory : directories.entrySet()) {
            if (!identify(directory.getKey()).equals(directory.getValue())) {
                wiped.add(directory.getKey().toString());
            }
        }
        assertThat(wiped)
                .as("the usable data that `labctl %s` has wiped", command)
                .isEmpty();
    }

    private static String identify(Path directory) throws IOException {
        return Files.exists(directory)
                ? Files.getAttribute(directory, "fileKey").toString()
                : "missing";
    }

    private int countUsable() {
        return (int) lab.nodes().stream().filter(it -> !spoiled.contains(it)).count();
    }
}
