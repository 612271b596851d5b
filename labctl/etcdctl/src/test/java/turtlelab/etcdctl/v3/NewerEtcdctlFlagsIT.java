package turtlelab.etcdctl.v3;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.SingleMember;
import turtlelab.etcdctl.EtcdctlResult;

/** Flags and commands of etcdctl 3.5 and 3.6, which Debian's cannot show. */
@NeedsEtcd
class NewerEtcdctlFlagsIT {

    private static SingleMember etcd;

    /** Made in the revisions 2, 3 and 4; a is changed in 5. */
    @BeforeAll
    static void start(@TempDir Path folder) throws InterruptedException {
        etcd = SingleMember.startEtcd(folder);
        List.of("a", "b", "c", "a").forEach(it -> run("put k/" + it + " " + it));
    }

    @AfterAll
    static void stop() {
        if (etcd != null) etcd.close();
    }

    private static EtcdctlResult run(String line) {
        var words = line + " --dial-timeout 60s --command-timeout 60s --endpoints " + etcd.url();
        return EtcdctlResult.ours(Map.of(), words.split(" "));
    }

    private static List<String> found(String flags) {
        return run("get k/ --prefix --print-value-only " + flags).out().lines().toList();
    }

    @Test
    void keysAreChosenByTheirRevisions() {
        assertThat(found("--min-create-rev 3")).containsExactly("b", "c");
        assertThat(found("--max-create-rev 3")).containsExactly("a", "b");
        assertThat(found("--min-mod-rev 4")).containsExactly("a", "c");
        assertThat(found("--max-mod-rev 3")).containsExactly("b");
    }

    @Test
    void keysAreCountedWithoutBeingSent() {
        assertThat(run("get k/ --prefix --count-only -w fields").out())
                .contains("\"Count\" : 3")
                .doesNotContain("\"Key\"");
    }

    @Test
    void aCountThatWouldNotBeShownIsRefused() {
        assertThat(run("get k/ --count-only"))
                .isEqualTo(new EtcdctlResult(128, "", "Error: --count-only is only for `--write-out=fields`\n"));
        assertThat(run("get k/ --count-only --keys-only -w fields").err()).contains("cannot be set at the same time");
    }

    @Test
    void aDeletionMaySayThatItMeansARange() {
        run("put d/1 x");
        assertThat(run("del d/ d0 --range")).isEqualTo(new EtcdctlResult(0, "1\n", ""));
    }

    @Test
    void etcdTellsWhetherAuthenticationIsOnThoughItLacksTheCall() {
        assertThat(run("auth status").out()).isEqualTo("Authentication Status: false\n");
        run("user add root:pw");
        run("auth enable");
        var told = run("auth status");
        run("auth disable --user root:pw");
        assertThat(told).isEqualTo(new EtcdctlResult(0, "Authentication Status: true\n", ""));
    }
}
