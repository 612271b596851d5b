package turtlelab.node.app.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import io.etcd.jetcd.Client;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;
import turtlelab.node.base.Closer;
import turtlelab.node.consensus.engine.RaftBootstrap;
import turtlelab.node.consensus.wal.FileLogDirectory;
import turtlelab.node.consensus.wal.Wal;
import turtlelab.node.discovery.DataDir;
import turtlelab.node.member.MemberService;

/**
 * Tests that members that join later get the restored data, although it is in no log entry; also in
 * clusters restored by older versions, whose logs begin with the bootstrap entries.
 */
@StartsCluster
final class RestoredClusterIT {
    private static final String EVERYTHING = "{\"key\":\"AA==\",\"range_end\":\"AA==\",\"serializable\":true}";

    @TempDir
    private Path directory;

    private final TestNetwork network = TestNetwork.allocate();
    private final Closer running = new Closer();

    @AfterEach
    void stopAll() throws Exception {
        running.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatJoinsARestoredOneHasAllThatWasRestored(boolean older) throws Exception {
        var only = restored(older, 1).getFirst();
        assertThat(only.put("v2-later", "2")).isTrue();
        var second = add(only, 2, List.of(only));
        assertEqual(List.of(only, second));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplacementForAnInitialMemberHasAllThatWasRestored(boolean older) throws Exception {
        var nodes = restored(older, 3);
        var lost = nodes.removeLast();
        var id = lost.node().replica().self();
        lost.close();
        eventually(
                "the member is removed",
                () -> nodes.getFirst().node().members().remove(id).join(),
                RestoredClusterIT::changed);
        nodes.add(add(nodes.getFirst(), 4, nodes));
        assertEqual(nodes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatJoinsTheLastRestoredOneHasAllThatWasRestored(boolean older) throws Exception {
        var nodes = restored(older, 3);
        for (var node : nodes) {
            node.close();
        }
        var last = nodes.getLast();
        last.start(list(nodes), "--force-new-cluster");
        last.awaitHealth();
        assertEqual(List.of(last, add(last, 4, List.of(last))));
    }

    /** A cluster restored from another one's snapshot, with some writes since. */
    private List<TestNode> restored(boolean older, int size) throws Exception {
        var file = snapshot();
        var nodes = new ArrayList<TestNode>();
        IntStream.rangeClosed(1, size)
                .forEach(number -> nodes.add(running.add(new TestNode(directory, network, number))));
        for (var node : nodes) {
            SnapshotCli.restore(node, file, list(nodes));
            if (older) {
                writeLegacyLog(node);
            }
        }
        for (var node : nodes) {
            node.start(list(nodes));
        }
        nodes.forEach(TestNode::awaitHealth);
        put(nodes.getFirst(), "later");
        return nodes;
    }

    private Path snapshot() throws Exception {
        var file = directory.resolve("snapshot.db");
        try (var source = new TestNode(directory, network, 9)) {
            source.start(source.entry());
            source.awaitHealth();
            put(source, "early");
            put(source, "early");
            source.v3("/lease/grant", "{\"ID\":7,\"TTL\":5000}");
            assertThat(source.put("v2-early", "1")).isTrue();
            try (var client = Client.builder()
                            .endpoints(URI.create(source.clientUrl()))
                            .build();
                    var out = Files.newOutputStream(file)) {
                client.getMaintenanceClient().snapshot(out).join();
            }
        }
        return file;
    }

    /** Gives a restored member the log that older versions wrote on restore. */
    private static void writeLegacyLog(TestNode node) throws Exception {
        try (var data = DataDir.open(node.directory())) {
            var folder = data.member().resolve("wal");
            try (var files = Files.newDirectoryStream(folder)) {
                for (var file : files) {
                    Files.delete(file);
                }
            }
            try (var log = new Wal(FileLogDirectory.open(folder), Wal.SEGMENT_BYTES)) {
                var founders = data.identity().orElseThrow().initialMembers();
                RaftBootstrap.write(log, RaftBootstrap.entries(founders));
            }
        }
    }

    private TestNode add(TestNode member, int number, List<TestNode> others) throws Exception {
        var added = running.add(new TestNode(directory, network, number));
        var urls = List.of(added.peerUrl());
        eventually(
                "the member is added",
                () -> member.node().members().add(urls, false).join(),
                RestoredClusterIT::changed);
        added.start(list(others) + "," + added.entry(), "--initial-cluster-state=existing");
        added.awaitHealth();
        put(member, "last");
        return added;
    }

    private static boolean changed(MemberService.Response response) {
        return response instanceof MemberService.Response.Changed;
    }

    private static void put(TestNode node, String key) throws Exception {
        var encoded = java.util.Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
        var put = "{\"key\":\"" + encoded + "\",\"value\":\"MQ==\"}";
        assertThat(node.v3("/kv/put", put)).contains("revision");
    }

    private static void assertEqual(List<TestNode> nodes) throws Exception {
        var first = nodes.getFirst();
        var applied = first.node().replica().status().appliedIndex();
        for (var node : nodes) {
            eventually(
                    "the member has caught up",
                    () -> node.node().replica().status().appliedIndex(),
                    it -> it >= applied);
            assertThat(everything(node)).as(node.name()).isEqualTo(everything(first));
        }
        assertThat(everything(first)).contains("v2-early", "ZWFybHk=", "\"version\":\"2\"", "\"7\"");
    }

    /** Keys of both APIs with versions and revisions, leases, and the hash of all. */
    private static String everything(TestNode node) throws Exception {
        var answers = node.v3("/kv/range", EVERYTHING)
                + node.v3("/maintenance/hashkv", "{}")
                + node.v3("/lease/leases", "{}");
        return answers.replaceAll("\"header\":\\{[^}]*}", "") + node.fetch("/v2/keys/?recursive=true&sorted=true");
    }

    private static String list(List<TestNode> nodes) {
        return nodes.stream().map(TestNode::entry).collect(Collectors.joining(","));
    }
}
