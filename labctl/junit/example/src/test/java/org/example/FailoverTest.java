package org.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import turtlelab.junit.TurtleCluster;

class FailoverTest {
    private static final ByteSequence KEY = ByteSequence.from("plan", UTF_8);
    private static final ByteSequence GOLD = ByteSequence.from("gold", UTF_8);

    @RegisterExtension
    static final TurtleCluster CLUSTER = TurtleCluster.of(3);

    @Test
    void aWriteSurvivesACrashOfTheLeader() throws Exception {
        try (var client = Client.builder().endpoints(CLUSTER.endpoints()).build()) {
            client.getKVClient().put(KEY, GOLD).get(30, SECONDS);

            var leader = CLUSTER.leader();
            CLUSTER.kill(leader);
            CLUSTER.restart(leader);

            var read = client.getKVClient().get(KEY).get(30, SECONDS);
            assertEquals(GOLD, read.getKvs().get(0).getValue());
        }
    }

    @Test
    void anIsolatedNodeAcknowledgesNoWrite() throws Exception {
        try (var client = Client.builder().endpoints(CLUSTER.endpoints().get(0)).build()) {
            client.getKVClient().put(KEY, GOLD).get(30, SECONDS); // shows that the endpoint works without the fault

            CLUSTER.inject("isolate turtle1"); // healed after the test

            var put = client.getKVClient().put(KEY, GOLD);
            assertThrows(TimeoutException.class, () -> put.get(3, SECONDS));
        }
    }
}
