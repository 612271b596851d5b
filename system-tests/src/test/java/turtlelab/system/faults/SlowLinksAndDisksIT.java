package turtlelab.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.http.SimpleHttp;
import turtlelab.features.fixture.CommandLineLab;

/** Tests what clients and monitoring see of one lab under network and disk faults. */
@StartsCluster
class SlowLinksAndDisksIT {

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(60);
    private static final int LEASES = 1_000;

    private static CommandLineLab lab;

    @BeforeAll
    static void up(@TempDir Path folder) throws Exception {
        lab = new CommandLineLab(folder);
        lab.succeed("up");
    }

    @AfterAll
    static void down() throws Exception {
        lab.close();
    }

    @AfterEach
    void heal() throws Exception {
        lab.succeed("fault heal");
    }

    @Test
    void aSlowDiskShowsInTheFsyncAndCommitDurations() throws Exception {
        var metrics = List.of("etcd_disk_wal_fsync_duration_seconds", "etcd_disk_backend_commit_duration_seconds");
        var before = metrics.stream().map(it -> countSlow(it, "0.256")).toList();
        lab.succeed("fault add disk-slow turtle1 300ms");
        for (int i = 0; i < metrics.size(); i++) {
            var metric = metrics.get(i);
            double expected = before.get(i) + 2;
            putUntilSlow("{\"key\":\"aw==\"}", metric, "0.256", expected);
        }
    }

    @Test
    void aDelayShowsInThePeerRoundTrip() throws Exception {
        awaitSlowRoundTrips("delay turtle1 150ms");
    }

    /** A lost packet is resent after 200 ms, and a probe queues behind the entries of a put. */
    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"loss turtle1 40%", "bandwidth turtle1 4k"})
    void lossAndLowBandwidthShowInThePeerRoundTrip(String fault) throws Exception {
        awaitSlowRoundTrips(fault);
    }

    private static void awaitSlowRoundTrips(String fault) throws Exception {
        var metric = "etcd_network_peer_round_trip_time_seconds";
        var put = "{\"key\":\"aw==\",\"value\":\"%s\"}".formatted("dnZ2".repeat(1_000));
        double before = countSlow(metric, "0.2048");
        lab.succeed("fault add " + fault);
        putUntilSlow(put, metric, "0.2048", before + 2);
    }

    private static void putUntilSlow(String put, String metric, String bound, double expected) {
        Callable<Double> countAfterPut = () -> {
            var _ = post(lab.clientUrl(1), "/kv/put", put);
            return countSlow(metric, bound);
        };
        eventually(
                "%s has %s observations above %s".formatted(metric, expected, bound),
                countAfterPut,
                it -> it >= expected);
    }

    private static void awaitAtLeast(String metric, double expected) {
        eventually(metric + " reaches " + expected, () -> sum(metric, ""), it -> it >= expected);
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "partition turtle1 / turtle2",
                "isolate turtle1 --one-way in",
                "isolate turtle1 --one-way out",
                "flap turtle1 --every 8s",
                "reset turtle1",
                "loss turtle1 100%"
            })
    void everyBrokenLinkShowsInDisconnects(String fault) throws Exception {
        var disconnects = "etcd_network_disconnected_peers_total";
        awaitAtLeast("etcd_network_active_peers", 2);
        double before = sum(disconnects, "");
        lab.succeed("fault add " + fault);
        awaitAtLeast(disconnects, before + 1);
    }

    @Test
    void aPartitionShowsInDisconnectsAndSendFailures() throws Exception {
        var disconnects = "etcd_network_disconnected_peers_total";
        var failures = "etcd_network_peer_sent_failures_total";
        double disconnectsBefore = sum(disconnects, "");
        double failuresBefore = sum(failures, "");
        lab.succeed("fault add isolate turtle1");
        awaitAtLeast(disconnects, disconnectsBefore + 2);
        awaitAtLeast(failures, failuresBefore + 1);
        assertThat(sum("etcd_network_active_peers", "")).isZero();
    }

    /** One at a time they would take 400 s, far longer than they live. */
    @Test
    void aThousandLeasesOnOneStreamAreRenewedInTimeAtEveryMember() throws Exception {
        var ids = grant(1, 120);
        lab.succeed("fault add delay all 200ms");
        InParallel.forEach(members(), member -> renew(member, ids, 120));
    }

    /** Each member has leases of its own, so none is kept alive through another. */
    @Tag("extended")
    @Test
    void aThousandLeasesOnOneStreamOutliveTheirTtlAtEveryMember() throws Exception {
        lab.succeed("fault add delay all 200ms");
        var ttl = TestTimeouts.ofSeconds(30);
        for (var member : members()) {
            var ids = grant((members().indexOf(member) + 1) * LEASES + 1, ttl.toSeconds());
            var expiry = Deadline.in(ttl, Clock.SYSTEM);
            while (!expiry.isOver()) {
                renew(member, ids, ttl.toSeconds());
            }
            renew(member, ids, ttl.toSeconds());
        }
    }

    private static List<String> grant(int firstId, long ttl) throws InterruptedException {
        eventually(
                "turtle1 serves reads",
                () -> post(lab.clientUrl(1), "/kv/range", "{\"key\":\"aw==\"}"),
                it -> it.contains("header"));
        var ids = IntStream.range(firstId, firstId + LEASES)
                .mapToObj(String::valueOf)
                .toList();
        InParallel.forEach(ids.stream().gather(Gatherers.windowFixed(10)).toList(), some -> {
            for (var id : some) {
                assertThat(post(lab.clientUrl(1), "/lease/grant", "{\"ID\":%s,\"TTL\":%d}".formatted(id, ttl)))
                        .contains("\"TTL\":\"" + ttl);
            }
        });
        return ids;
    }

    /** Sends one keepalive for each lease on one stream; all must be alive. */
    private static void renew(String member, List<String> ids, long ttl) {
        var body = ids.stream().map(id -> "{\"ID\":" + id + "}").collect(Collectors.joining());
        var results = post(member, "/lease/keepalive", body)
                .lines()
                .map(line -> Json.read(line).path("result"))
                .toList();
        assertThat(results).map(it -> it.path("ID").asText()).isEqualTo(ids);
        assertThat(results).allMatch(it -> it.path("TTL").asLong() == ttl);
    }

    /** The observations of turtle1's histogram above a bucket's bound. */
    private static double countSlow(String histogram, String bound) {
        var page = metrics();
        assertThat(page).contains("le=\"" + bound + "\"");
        return sum(page, histogram + "_count", "") - sum(page, histogram + "_bucket", "le=\"" + bound + "\"");
    }

    private static double sum(String metric, String label) {
        return sum(metrics(), metric, label);
    }

    private static double sum(String page, String metric, String label) {
        return page.lines()
                .filter(it -> it.startsWith(metric) && it.contains(label))
                .mapToDouble(it -> Double.parseDouble(it.substring(it.lastIndexOf(' '))))
                .sum();
    }

    private static String metrics() {
        return send(SimpleHttp.Request.get(lab.clientUrl(1) + "/metrics"));
    }

    private static String post(String member, String path, String json) {
        return send(new SimpleHttp.Request("POST", member + "/v3" + path, "application/json", json));
    }

    private static String send(SimpleHttp.Request request) {
        try {
            return SimpleHttp.send(request, TIMEOUT).body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> members() {
        return List.of(lab.clientUrl(1), lab.clientUrl(2), lab.clientUrl(3));
    }
}
