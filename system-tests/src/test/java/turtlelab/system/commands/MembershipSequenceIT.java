package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.drivers.api.HostPorts;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;

/**
 * Tests that a seeded sequence of membership changes keeps every kind of lab healthy, with all its keys. The property
 * {@code sequence.seed} selects another sequence.
 */
@Tag(LongTags.EXTENDED)
@StartsCluster
class MembershipSequenceIT {

    /** How the cluster is formed. The TLS lab has a root without a password. */
    enum Kind {
        STATIC,
        TLS,
        DNS,
        DISCOVERY
    }

    private enum Step {
        ADD,
        REMOVE_LEADER,
        REMOVE_DEAD,
        FINISH_REMOVAL,
        REPLACE,
        RESTART,
        STOP_AND_UP
    }

    private static final long SEED = Long.getLong("sequence.seed", 1);

    @TempDir
    Path folder;

    /** The nodes that the lab must have, with their endpoints. */
    private final SortedMap<String, String> nodes = new TreeMap<>();

    private final List<String> keys = new ArrayList<>();
    private final List<Process> servers = new ArrayList<>();

    @AfterEach
    void stopServers() throws InterruptedException {
        for (var server : servers) {
            server.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void theLabEndsHealthyWithAllItsKeys(Kind kind) throws Exception {
        var random =
                new Random(SEED * Kind.values().length + List.of(Kind.values()).indexOf(kind));
        var steps = new ArrayList<>(List.of(Step.values()));
        steps.addAll(List.of(Step.ADD, Step.ADD));
        Collections.shuffle(steps, random);
        try (var lab = new CommandLineLab(folder)) {
            Files.writeString(
                    folder.resolve("lab.yaml"),
                    "engine: %s%n".formatted(System.getProperty("lab.engine", "turtled")),
                    StandardOpenOption.APPEND);
            create(kind, lab);
            nodes.putAll(readNodes(lab));
            while (!steps.isEmpty()) {
                var step = steps.stream()
                        .filter(it -> nodes.size() > 2 || it == Step.ADD)
                        .findFirst()
                        .orElseThrow();
                steps.remove(step);
                keys.add("key-" + keys.size());
                lab.succeed("ctl put %s v".formatted(keys.getLast()));
                take(step, List.copyOf(nodes.keySet()).get(random.nextInt(nodes.size())), lab);
                assertThat(readNodes(lab))
                        .as("after %s with the seed %d", step, SEED)
                        .isEqualTo(nodes);
                if (kind == Kind.DNS) {
                    assertThat(lab.succeed("dns check --server " + service(lab)))
                            .contains("with %d members".formatted(nodes.size()));
                }
                if (nodes.size() == 2 && !steps.isEmpty() && !steps.contains(Step.ADD)) {
                    steps.add(Step.ADD);
                }
            }
            assertAllKeysOnEveryNode(lab);
        }
    }

    private void create(Kind kind, CommandLineLab lab) throws IOException, InterruptedException {
        switch (kind) {
            case STATIC -> lab.succeed("up");
            case TLS -> lab.script("""
                    labctl up --tls
                    labctl ctl user add root --no-password
                    labctl ctl user grant-role root root
                    labctl ctl auth enable
                    """.replace("labctl ctl", "ETCDCTL_API=3 labctl ctl"));
            case DNS -> {
                serve("dns", lab);
                lab.succeed("dns-cluster create --server " + service(lab));
            }
            case DISCOVERY -> {
                serve("discovery", lab);
                var token =
                        lab.succeed("discovery new --server " + service(lab)).strip();
                var file = folder.resolve("lab.yaml");
                LabProvider.of(LiveLab.on(LabFile.read(file), LabFolder.beside(file)))
                        .provision(_ -> BootstrapConfig.discovery(Map.of("ETCD_DISCOVERY", token)));
                lab.succeed("up");
            }
        }
    }

    private static String service(CommandLineLab lab) {
        return lab.address(0) + ":8053";
    }

    private void serve(String service, CommandLineLab lab) throws IOException {
        servers.add(lab.startScript("exec labctl %s serve --listen %s".formatted(service, service(lab)), "server.log"));
        eventually("the server listens", () -> HostPorts.isOpen(new InetSocketAddress(lab.address(0), 8053)), it -> it);
    }

    private void take(Step step, String node, CommandLineLab lab) throws IOException, InterruptedException {
        switch (step) {
            case ADD -> {
                var added = lab.script("labctl add 2>add.log || { cat add.log; false; }")
                        .strip()
                        .split(" ", -1);
                nodes.put(added[0], added[1]);
            }
            case REMOVE_LEADER -> {
                var leader = Json.read(lab.succeed("status --json"))
                        .at("/0/cluster/leaderName")
                        .asText();
                assertThat(remove(leader, lab)).contains("handed the leadership");
            }
            case REMOVE_DEAD -> {
                lab.succeed("kill " + node);
                remove(node, lab);
            }
            case FINISH_REMOVAL -> {
                var follower = Json.read(lab.succeed("status follower --json")).get(0);
                var name = follower.path("name").asText();
                // A cluster refuses the removal until its members have been connected for five seconds.
                var id = follower.path("id").asText();
                eventually(
                        "the member is removed",
                        () -> lab.run("ctl member remove " + id).output(),
                        it -> it.contains("removed from cluster") || it.contains("member not found"));
                eventually(
                        "status offers remove",
                        () -> lab.run("status").output(),
                        it -> it.contains("labctl remove " + name));
                remove(name, lab);
            }
            case REPLACE -> lab.succeed("replace " + node);
            case RESTART -> lab.succeed("restart");
            case STOP_AND_UP -> lab.script("labctl stop; labctl up");
        }
    }

    private String remove(String node, CommandLineLab lab) throws IOException, InterruptedException {
        var output = lab.succeed("remove " + node);
        nodes.remove(node);
        assertThat(folder.resolve(".lab/kept/%s.removed/member".formatted(node)))
                .isNotEmptyDirectory();
        assertThat(folder.resolve(".lab").resolve(node)).doesNotExist();
        return output;
    }

    /** The nodes of a lab that must be healthy, and have no other member. */
    private static Map<String, String> readNodes(CommandLineLab lab) throws IOException, InterruptedException {
        var found = new TreeMap<String, String>();
        var status = Json.read(lab.succeed("status --json"));
        status.forEach(
                it -> found.put(it.path("name").asText(), it.path("clientUrl").asText()));
        assertThat(status.at("/0/cluster/voting").asInt())
                .isEqualTo(status.at("/0/cluster/voters").asInt())
                .isEqualTo(found.size());
        return found;
    }

    private void assertAllKeysOnEveryNode(CommandLineLab lab) throws IOException, InterruptedException {
        assertThat(lab.succeed("ctl endpoint health").lines()).hasSameSizeAs(nodes.keySet());
        for (var endpoint : nodes.values()) {
            var stored = lab.succeed("ctl --endpoints %s get key- --prefix --keys-only".formatted(endpoint));
            assertThat(stored.split("\\s+", -1)).as(endpoint).containsAll(keys);
        }
    }
}
