package turtlelab.system.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.common.fixture.SingleMember;
import turtlelab.etcdctl.EtcdctlResult;

/**
 * Tests that Debian's etcdctl and ours share locks and elections, on etcd and on turtled: each
 * hands over to the other, with the same output. They also mirror the same keys.
 */
class EtcdctlInteropIT {

    @TempDir
    Path folder;

    @Test
    @NeedsEtcd
    void locksAndElectionsInteroperateOnEtcd() throws Exception {
        try (var member = SingleMember.startEtcd(folder)) {
            passAround(member.url());
        }
    }

    @Test
    @NeedsProgram("etcdctl")
    void locksAndElectionsInteroperateOnTurtled() throws Exception {
        try (var member = SingleMember.startTurtled(folder)) {
            passAround(member.url());
        }
    }

    private static void passAround(String url) throws Exception {
        lock(url, BlockingEtcdctl::ours, BlockingEtcdctl::debians);
        lock(url, BlockingEtcdctl::debians, BlockingEtcdctl::ours);
        elect(url, "one", BlockingEtcdctl::ours, BlockingEtcdctl::debians);
        elect(url, "two", BlockingEtcdctl::debians, BlockingEtcdctl::ours);
        mirror(url, BlockingEtcdctl::debians, "theirs/");
        mirror(url, BlockingEtcdctl::ours, "ours/");
    }

    private static void mirror(String url, BlockingEtcdctl.Program program, String copies) throws Exception {
        ctl(url, "put", "a/1", "one");
        ctl(url, "del", "a/2");
        var args = new String[] {"make-mirror", url, "--prefix", "a/", "--dest-prefix", copies};
        try (var _ = program.start(url, args)) {
            awaitHeld(url, copies, copies + "1\none\n");
            ctl(url, "put", "a/2", "two");
            ctl(url, "del", "a/1");
            awaitHeld(url, copies, copies + "2\ntwo\n");
        }
    }

    private static void lock(String url, BlockingEtcdctl.Program first, BlockingEtcdctl.Program second)
            throws Exception {
        try (var next = hold(url, first, second)) {
            assertThat(next.awaitLines(2)).containsExactly("mine/LEASE", "");
        }
    }

    /** Returns the second command, after the first has held and released the lock. */
    private static BlockingEtcdctl hold(String url, BlockingEtcdctl.Program first, BlockingEtcdctl.Program second)
            throws Exception {
        try (var holder = first.start(url, "lock", "mine")) {
            assertThat(holder.awaitLines(2)).containsExactly("mine/LEASE", "");
            var next = second.start(url, "lock", "mine");
            awaitQueue(url, "mine/", 2);
            assertThat(next.awaitLines(0)).isEmpty();
            return next;
        }
    }

    private static void elect(
            String url, String election, BlockingEtcdctl.Program first, BlockingEtcdctl.Program second)
            throws Exception {
        var theirs = BlockingEtcdctl.debians(url, "elect", "-l", election);
        var ours = BlockingEtcdctl.ours(url, "elect", "-l", election);
        try (theirs;
                ours;
                var next = hold(url, election, first, second)) {
            assertThat(next.awaitLines(2)).containsExactly(election + "/LEASE", "second");
            assertThat(ours.awaitLines(4))
                    .containsExactly(election + "/LEASE", "first", election + "/LEASE", "second")
                    .isEqualTo(theirs.awaitLines(4));
        }
    }

    private static BlockingEtcdctl hold(
            String url, String election, BlockingEtcdctl.Program first, BlockingEtcdctl.Program second)
            throws Exception {
        try (var holder = first.start(url, "elect", election, "first")) {
            assertThat(holder.awaitLines(2)).containsExactly(election + "/LEASE", "first");
            var next = second.start(url, "elect", election, "second");
            awaitQueue(url, election + "/", 2);
            assertThat(next.awaitLines(0)).isEmpty();
            return next;
        }
    }

    private static void awaitQueue(String url, String prefix, int length) {
        eventually(
                length + " keys are below " + prefix,
                () -> ctl(url, "get", prefix, "--prefix", "--keys-only"),
                keys -> keys.lines().filter(it -> !it.isEmpty()).count() == length);
    }

    private static void awaitHeld(String url, String prefix, String expected) {
        eventually(prefix + " holds " + expected, () -> ctl(url, "get", prefix, "--prefix"), expected::equals);
    }

    private static String ctl(String url, String... args) {
        var all = new ArrayList<>(List.of("--endpoints", url));
        all.addAll(List.of(args));
        var etcdctlResult = EtcdctlResult.ours(Map.of("ETCDCTL_API", "3"), "", all);
        assertThat(etcdctlResult.exitCode()).as(etcdctlResult.err()).isZero();
        return etcdctlResult.out();
    }
}
