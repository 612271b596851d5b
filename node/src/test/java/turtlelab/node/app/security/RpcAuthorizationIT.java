package turtlelab.node.app.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.node.app.security.AuthTestClient.DENIED;
import static turtlelab.node.app.security.AuthTestClient.INVALID;
import static turtlelab.node.app.security.AuthTestClient.NO_USER;

import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.api.AuthGrpc;
import turtlelab.api.ClusterGrpc;
import turtlelab.api.ElectionGrpc;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.LockGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.WatchGrpc;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;

@DisplayName("CVE-2026-33413: every call with every right, through both doors")
class RpcAuthorizationIT {
    private static final Map<String, MethodDescriptor<?, ?>> CALLS = Stream.of(
                    KVGrpc.getServiceDescriptor(),
                    WatchGrpc.getServiceDescriptor(),
                    LeaseGrpc.getServiceDescriptor(),
                    LockGrpc.getServiceDescriptor(),
                    ElectionGrpc.getServiceDescriptor(),
                    ClusterGrpc.getServiceDescriptor(),
                    MaintenanceGrpc.getServiceDescriptor(),
                    AuthGrpc.getServiceDescriptor())
            .flatMap(it -> it.getMethods().stream())
            .collect(Collectors.toMap(MethodDescriptor::getBareMethodName, it -> it));

    private static final Map<String, AuthTestClient> CLIENTS = new LinkedHashMap<>();
    private static TestNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = new TestNode(folder, TestNetwork.allocate(), 1).start("", "--bcrypt-cost=4");
        var nobody = TlsClusterFixture.plain(node);
        nobody.awaitHealth();
        nobody.addUser("root");
        nobody.addUser("U");
        nobody.addUser("R", "READ k/ k0");
        nobody.addUser("W", "WRITE k/ k0");
        nobody.addUser("B", "READWRITE k/ k/m", "READWRITE k/m k0");
        nobody.addUser("E", "READWRITE j k/", "READWRITE k0 l");
        nobody.postOk("lease/grant", "{'ID':1,'TTL':3600}");
        nobody.postOk("kv/put", "{'key':<k/leased>,'lease':1}");
        enable();
    }

    private static void enable() throws IOException {
        var nobody = TlsClusterFixture.plain(node);
        nobody.postOk("auth/enable", "{}");
        CLIENTS.put("N", nobody);
        for (var name : List.of("U", "R", "W", "B", "E")) {
            CLIENTS.put(name, nobody.as(name));
        }
        CLIENTS.put("!", nobody.as("root"));
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    static List<String[]> rows() throws IOException {
        try (var in = Objects.requireNonNull(RpcAuthorizationIT.class.getResourceAsStream("rights.txt"))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(it -> !it.startsWith("#"))
                    .map(it -> it.split(" [|] ", -1))
                    .toList();
        }
    }

    @Test
    void noCallIsLeftOut() throws IOException {
        assertThat(rows().stream().map(it -> it[0])).hasSameElementsAs(CALLS.keySet());
    }

    @ParameterizedTest(name = "{0} {3}")
    @MethodSource("rows")
    void onlyAuthorizedUsersMayMakeEachCall(String call, String path, String who, String request) throws IOException {
        for (boolean byGrpc : List.of(true, false)) {
            for (var each : CLIENTS.entrySet()) {
                var answer = byGrpc
                        ? each.getValue().call(Objects.requireNonNull(CALLS.get(call)), request)
                        : each.getValue().post(path, request);
                var output = assertThat(answer).as("%s %s of %s, gRPC: %s", call, request, each.getKey(), byGrpc);
                if (who.contains(each.getKey())) {
                    output.doesNotContain(DENIED, NO_USER, INVALID, "internal error");
                } else {
                    output.contains(each.getKey().equals("N") ? NO_USER : DENIED);
                }
            }
            if (call.equals("AuthDisable")) {
                enable();
            }
        }
    }
}
