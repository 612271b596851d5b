package turtlelab.classroom.lesson.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LessonCommandPolicyTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sh -c id",
                "etcdctl lock a id &",
                "etcdctl --user get lock a id &",
                "etcdctl --prefix get lock a id",
                "etcdctl watch a -- id &",
                "etcdctl watch -i &",
                "etcdctl watch a",
                "labctl ctl exec-watch a id",
                "etcdctl make-mirror {turtle1}",
                "etcdctl snapshot save /tmp/x",
                "etcdctl snapshot save {scratch}/../x",
                "etcdutl snapshot restore {scratch}/x",
                "etcdutl snapshot restore {scratch}/x --data-dir=x",
                "etcdctl --endpoints {turtle1},other.invalid:2379 get a",
                "etcdctl --endpoints={turtle1}@other.invalid get a",
                "labctl ctl -endpoints other.invalid ls",
                "labctl ctl member add x http://other.invalid",
                "etcdctl --key /tmp/key get a",
                "labctl restart --binary /bin/sh",
                "labctl restart --set turtle1:log-outputs=x",
                "labctl up --set listen-metrics-urls=http://0.0.0.0:1",
                "labctl up --driver cloud",
                "labctl up @arguments",
                "labctl check --history x",
                "labctl doctor --report",
                "labctl doctor --report=x",
                "labctl check /tmp/x",
                "labctl fault script ../x.yaml",
                "labctl dns add a --provider route53",
                "labctl kube up -- --audit-log-path=x",
                "labctl time --seat 2",
                "kubectl get pods --kubeconfig x",
                "kubectl create secret generic a --from-file x",
                "kubectl plugin list",
                "curl -s http://other.invalid/metrics"
            })
    void aLineThatCouldLeaveTheLabIsRefusedWithItsPlace(String line) {
        assertThatThrownBy(() -> LessonFixtures.with("labctl kill leader", line).parse())
                .hasMessageStartingWith("small/lesson.yaml:10: ");
        assertThat(LessonLineParser.ofText(line)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "labctl ctl snapshot save {scratch}/s.db",
                "etcdctl watch a --prefix &",
                "etcdctl lock a --ttl 5 &",
                "etcdctl alarm list",
                "etcdctl put a -- -1",
                "etcdctl put site http://other.invalid",
                "labctl fault add clock-offset turtle1 -10m",
                "labctl restart --set quota-backend-bytes=8M",
                "curl -s {leader}/metrics | grep fsync"
            })
    void snapshotsWatchesLocksAlarmsAndMetricsAreAllowed(String line) {
        assertThat(LessonLineParser.ofText(line)).isPresent();
    }

    @Test
    void anExpandedAddressMustHaveAPortOfTheLab() {
        var policy = new LessonCommandPolicy(new LessonScope("127.0.0.2:2379"::equals, "/s", "/c", ""));

        assertThat(policy.check(List.of("ctl", "--endpoints", "http://127.0.0.2:2379", "get", "a")))
                .isFalse();
        assertThatThrownBy(() -> policy.check(List.of("ctl", "--endpoints", "http://127.0.0.2:1", "get", "a")))
                .hasMessageContaining("not an address of the lab");
    }
}
