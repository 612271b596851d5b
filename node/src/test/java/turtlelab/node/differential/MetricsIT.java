package turtlelab.node.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.NeedsEtcd;

/** The names, kinds and help texts at {@code /metrics} are etcd's. */
class MetricsIT {
    private static final String LACKING = "- ";

    private static final String OPERATIONS = """
            grpc Lease/LeaseGrant ID: 7 TTL: 600
            grpc KV/Put key: "a" lease: 7
            grpc KV/Put key: "b" lease: 7 prev_kv: true
            grpc KV/Put key: "b" ignore_lease: true prev_kv: true
            grpc KV/Put key: "c" ignore_value: true
            grpc KV/Put key: "c" lease: 8
            grpc KV/Range key: "a"
            grpc KV/Range key: "a" revision: 99
            grpc KV/Txn compare { key: "x" } compare { key: "a" } compare { key: "y" }
            grpc KV/Txn compare { key: "x" } success { request_range { key: "a" } }
            grpc KV/Txn compare { key: "x" } success { request_put { key: "c" } }
            grpc KV/Txn compare { key: "x" } success { request_put { key: "c" ignore_value: true } }
            grpc KV/DeleteRange key: "c" prev_kv: true
            grpc Lease/LeaseRevoke ID: 7
            PUT /v2/keys/x
            PUT /v2/keys/x?prevExist=false
            PUT /v2/keys/x?ttl=soon
            GET /v2/keys/none
            GET /v2/keys/none?quorum=true
            """;

    /** etcd's counter values after these operations. */
    private static final String COUNTED = """
            etcd_http_failed_total{code="404",method="GET"} 1
            etcd_http_failed_total{code="404",method="QGET"} 1
            etcd_http_failed_total{code="412",method="PUT"} 1
            etcd_http_received_total{method="PUT"} 2
            etcd_http_received_total{method="QGET"} 1
            etcd_mvcc_delete_total 3
            etcd_mvcc_put_total 5
            etcd_mvcc_range_total 14
            etcd_mvcc_txn_total 8
            etcd_server_has_leader 1
            """;

    @TempDir
    private Path folder;

    @Test
    void aNodeExportsEtcdsMetrics() throws Exception {
        try (var node = OracleServer.startNode(folder);
                var runner = new OracleScriptRunner(node);
                var http = new ScriptHttpClient(node.url())) {
            assertThat(countsOfOperations(runner, http)).isEqualTo(COUNTED);
            var ours = described(page(http));
            assertThat(ours).containsAll(listed(false));
            assertThat(names(ours)).doesNotContainAnyElementsOf(names(listed(true)));
        }
    }

    @Test
    @NeedsEtcd
    void aRealEtcdStillExportsTheSame() throws Exception {
        try (var etcd = OracleServer.startEtcd(folder);
                var runner = new OracleScriptRunner(etcd);
                var http = new ScriptHttpClient(etcd.url())) {
            // Some metrics appear only after the first request.
            assertThat(countsOfOperations(runner, http)).isEqualTo(COUNTED);
            var all = new TreeSet<>(listed(false));
            all.addAll(listed(true));
            assertThat(described(page(http))).containsExactlyElementsOf(all);
        }
    }

    @Test
    void missingMetricsAreDocumentedAsDifferences() throws IOException {
        var book = Files.readString(Path.of("../docs/reference/differences-from-etcd.md"));
        assertThat(names(listed(true)))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(book).contains(name));
    }

    @Test
    void operationsAreMeasured() throws Exception {
        try (var node = OracleServer.startNode(folder);
                var runner = new OracleScriptRunner(node);
                var http = new ScriptHttpClient(node.url())) {
            var before = values(page(http));
            for (var request : List.of(
                    "grpc KV/Put key: \"a\" value: \"1\"",
                    "grpc KV/Txn success { request_put { key: \"b\" } } success { request_range { key: \"a\" } }",
                    "grpc KV/DeleteRange key: \"a\"",
                    "grpc Maintenance/HashKV",
                    "GET /health",
                    "PUT /v2/keys/x",
                    "GET /v2/keys/x",
                    "grpc Lease/LeaseGrant TTL: 60",
                    "POST /v3/maintenance/snapshot {}")) {
                runner.response(List.of(request));
            }
            runner.response(List.of("open w Watch/Watch", "> create_request { key: \"a\" start_revision: 2 }", "< 2"));
            var after = values(page(http));
            after.replaceAll((name, value) -> value - before.getOrDefault(name, 0.0));
            assertThat(after)
                    .containsEntry("etcd_mvcc_put_total", 2.0)
                    .containsEntry("etcd_debugging_mvcc_put_total", 2.0)
                    .containsEntry("etcd_mvcc_txn_total", 1.0)
                    .containsEntry("etcd_mvcc_range_total", 1.0)
                    .containsEntry("etcd_mvcc_delete_total", 1.0)
                    .containsEntry("etcd_debugging_mvcc_keys_total", 2.0)
                    .containsEntry("etcd_mvcc_hash_rev_duration_seconds_count", 1.0)
                    .containsEntry("etcd_server_health_success", 1.0)
                    .containsEntry("etcd_debugging_store_writes_total{action=\"set\"}", 1.0)
                    .containsEntry("etcd_debugging_store_reads_total{action=\"get\"}", 1.0);
            assertThat(after)
                    .containsEntry("etcd_debugging_mvcc_events_total", 2.0)
                    .containsEntry("etcd_debugging_lease_ttl_total_sum", 60.0)
                    .containsEntry("etcd_disk_backend_snapshot_duration_seconds_count", 1.0)
                    .containsEntry("etcd_server_heartbeat_send_failures_total", 0.0)
                    .containsEntry("process_virtual_memory_max_bytes", 0.0);
            assertThat(after.get("etcd_disk_wal_fsync_duration_seconds_count")).isPositive();
            assertThat(after.get("etcd_disk_wal_write_bytes_total")).isPositive();
            assertThat(after.get("etcd_network_client_grpc_received_bytes_total"))
                    .isPositive();
            assertThat(after.get("etcd_network_client_grpc_sent_bytes_total")).isPositive();
        }
    }

    /** The lines of the page for the series that {@link #COUNTED} names. */
    private static String countsOfOperations(OracleScriptRunner runner, ScriptHttpClient http) throws Exception {
        for (var request : OPERATIONS.lines().toList()) {
            runner.response(List.of(request));
        }
        var series = COUNTED.lines().map(line -> line.split(" ", 2)[0]).toList();
        return page(http)
                .lines()
                .filter(line -> series.contains(line.split(" ", 2)[0]))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static String page(ScriptHttpClient http) throws Exception {
        var answer = http.send("GET", "/metrics", "");
        assertThat(answer).startsWith("200 ");
        return answer.substring(4);
    }

    /** Kind, name and help text, as in the list. */
    private static Set<String> described(String page) {
        var helps = page.lines()
                .filter(line -> line.startsWith("# HELP "))
                .map(line -> line.split(" ", 4))
                .collect(Collectors.toMap(words -> words[2], words -> words[3]));
        return page.lines()
                .filter(line -> line.startsWith("# TYPE ") && !line.startsWith("# TYPE go_"))
                .map(line -> line.split(" ", 4))
                .map(words -> "%s %s %s".formatted(words[3], words[2], helps.get(words[2])))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Map<String, Double> values(String page) {
        return page.lines()
                .filter(line -> line.matches("[a-z].* [-+.0-9eE]+"))
                .collect(Collectors.toMap(
                        line -> line.substring(0, line.lastIndexOf(' ')),
                        line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)),
                        (first, _) -> first,
                        TreeMap::new));
    }

    private static Set<String> listed(boolean lacking) throws IOException {
        return Files.readString(Path.of("src/test/resources/v3/metrics.list"))
                .lines()
                .filter(line -> !line.startsWith("#") && line.startsWith(LACKING) == lacking)
                .map(line -> lacking ? line.substring(LACKING.length()) : line)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> names(Set<String> described) {
        return described.stream().map(line -> line.split(" ", 3)[1]).collect(Collectors.toSet());
    }
}
