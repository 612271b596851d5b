package turtlelab.system.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A comparison of the sentences of {@code status} and {@code doctor} with what the real etcdctl and the mishaps show.
 */
final class StatementAudit {
    private static final Pattern VOTING = Pattern.compile("for a quorum; (\\d+) (?:is|are) voting");
    private static final Pattern EXCLUSION = Pattern.compile("turtle(\\d): .*ruled out: (.*)");

    private final OperatedLab lab;
    private final Set<Integer> copies = new HashSet<>();
    private boolean isAllDataGone;
    private boolean hasRaisedQuota;

    StatementAudit(OperatedLab lab) {
        this.lab = lab;
    }

    void noteAllDataGone() {
        isAllDataGone = true;
    }

    void noteRaisedQuota() {
        hasRaisedQuota = true;
    }

    void noteCopiedData(int node) {
        copies.add(node);
    }

    /** Whether a node runs that was once given a copy of another node's data. */
    boolean runsCopy(ClusterTruth truth) {
        return copies.stream().anyMatch(truth.pids()::containsKey);
    }

    /** Asks {@code status}, checks its sentences if the lab was at rest meanwhile, and returns the truth. */
    ClusterTruth auditStatus() throws IOException, InterruptedException {
        var before = ClusterTruth.of(lab);
        var output = lab.labctl("status").output();
        var after = ClusterTruth.of(lab);
        if (after.equals(before)) {
            check(output, after);
        }
        return after;
    }

    void check(String status, ClusterTruth truth) throws IOException, InterruptedException {
        checkWrites(status, truth);
        checkVoting(status, truth);
        checkExclusions(status);
        if (hasRaisedQuota) {
            assertThat(status)
                    .as("what status says of a database with room")
                    .doesNotContain("database is full", "compaction");
        }
        boolean hasNoWal =
                lab.nodes().stream().noneMatch(it -> Files.exists(lab.files(it).wal()));
        if (isAllDataGone && hasNoWal && truth.pids().isEmpty()) {
            assertThat(status).as("what status says of a lab without data").contains("there is no WAL");
        }
        for (int node : lab.nodes()) {
            if (hasWal(node)) {
                assertThat(status)
                        .as("what status says of a WAL that exists")
                        .doesNotContainPattern("turtle%d: .*there is no WAL".formatted(node));
            }
        }
    }

    private boolean hasWal(int node) {
        return NodeFiles.listBelow(lab.files(node).wal()).stream()
                .anyMatch(it -> it.toString().endsWith(".wal"));
    }

    /** A stall of the host can make a sentence true for a moment, so one that is refuted is asked for once more. */
    private void checkWrites(String status, ClusterTruth truth) {
        if (status.contains("writes fail") && truth.answers().keySet().stream().anyMatch(this::takesPut)) {
            assertThat(lab.labctl("status").output())
                    .as("what status says while a put succeeds")
                    .doesNotContain("writes fail");
        }
    }

    private boolean takesPut(int node) {
        return lab.etcdctl(node, "put audit 1").succeeded();
    }

    /** Whoever serves a read votes, with its leader, and whoever has no process does not. A copy has no second vote. */
    private void checkVoting(String status, ClusterTruth truth) throws InterruptedException {
        if (truth.members().isEmpty() || !VOTING.matcher(status).find()) {
            return;
        }
        var voting = new HashSet<String>();
        for (var answer : truth.answers().values()) {
            voting.add(answer.id());
            voting.add(answer.leader());
        }
        var said = status;
        if (countVoting(said) < voting.size()) {
            said = lab.labctl("status").output();
            // The audit's own put can end a node whose log is too short. Beside a copy, reads fail now and then.
            if (!ClusterTruth.of(lab).equals(truth)
                    || (runsCopy(truth) && said.contains("whether writes succeed is unknown"))) {
                lab.note("# not checked, since the lab is not at rest: the voters that status counts");
                return;
            }
        }
        assertThat(countVoting(said))
                .as("the voters that status counts")
                .isBetween(voting.size(), truth.pids().size());
    }

    private static int countVoting(String status) {
        return VOTING.matcher(status)
                .results()
                .mapToInt(it -> Integer.parseInt(it.group(1)))
                .findFirst()
                .orElse(0);
    }

    /** Fails if something is ruled out that the files or the firewall show to be wrong. */
    void checkExclusions(String output) throws IOException {
        for (var exclusion : EXCLUSION.matcher(output).results().toList()) {
            int node = Integer.parseInt(exclusion.group(1));
            var wrong = new ArrayList<String>();
            if (hasForeignTlsFile(node)) {
                wrong.add("certificates");
            }
            if (lab.firewall().closedPorts().stream().anyMatch(it -> it.startsWith(lab.address(node) + ":"))) {
                wrong.add("port");
            }
            if (!hasWal(node)) {
                wrong.add("missing WAL");
            }
            assertThat(wrong)
                    .as("what is wrong on turtle%d, and is among '%s'", node, exclusion.group(2))
                    .noneMatch(exclusion.group(2)::contains);
        }
    }

    private boolean hasForeignTlsFile(int node) throws IOException {
        for (var file : NodeFiles.listBelow(lab.files(node).home().resolve("tls"))) {
            var original = lab.folder().resolve(".lab/certs").resolve(file.getFileName());
            if (Files.exists(original) && Files.mismatch(file, original) >= 0) {
                return true;
            }
        }
        return false;
    }
}
