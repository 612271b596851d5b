package turtlelab.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.StdStreams;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.RealComponents;
import turtlelab.common.fixture.SingleMember;

/** Mirrors between prefixes of one real etcd, side by side with the real etcdctl. */
@NeedsEtcd
class MirrorIT {

    private static final Map<String, String> V3 = Map.of("ETCDCTL_API", "3");

    @TempDir
    static Path folder;

    private static SingleMember etcd;
    private final List<Runnable> ends = new ArrayList<>();

    @BeforeAll
    static void start() throws InterruptedException {
        etcd = SingleMember.startEtcd(folder);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (etcd != null) etcd.close();
    }

    @AfterEach
    void endMirrors() {
        ends.forEach(Runnable::run);
    }

    private List<String> args(String... args) {
        var all = new ArrayList<>(List.of("--endpoints", etcd.url()));
        all.addAll(List.of(args));
        return all;
    }

    private String run(String input, String... args) {
        var etcdctlResult = PatientEtcdctl.run(V3, input, args(args));
        assertThat(etcdctlResult.exitCode()).as(etcdctlResult.toString()).isZero();
        return etcdctlResult.out();
    }

    private String contents(String prefix) {
        var pairs = run("", "get", prefix, "--prefix").lines();
        return pairs.map(it -> it.replaceFirst("^" + prefix, "")).collect(Collectors.joining(" "));
    }

    private void mirror(String... flags) {
        mirrorTo(etcd.url(), flags);
    }

    private void mirrorTo(String destination, String... flags) {
        var streams = new StdStreams(InputStream.nullInputStream(), System.out, System.err);
        var args = args("make-mirror", destination);
        args.addAll(List.of(flags));
        var line = PatientEtcdctl.withTimeouts(V3, args);
        ends.add(Thread.ofVirtual().start(() -> EtcdctlMain.run(line, streams, V3))::interrupt);
    }

    private void debiansMirror(String... flags) throws Exception {
        var command = new ArrayList<>(List.of(RealComponents.etcdctl()));
        command.addAll(PatientEtcdctl.withTimeouts(V3, args("make-mirror", etcd.url())));
        command.addAll(List.of(flags));
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(V3);
        builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve("theirs").toFile());
        ends.add(builder.start()::destroyForcibly);
    }

    private void awaitContents(String prefix, String expected) {
        eventually("%s holds '%s'".formatted(prefix, expected), () -> contents(prefix), expected::equals);
    }

    @Test
    void whatIsThereAndWhatHappensIsCopiedAsTheOriginalCopiesIt() throws Exception {
        run("", "put", "a/1", "one");
        run("", "put", "a/2", "two");
        mirror("--prefix", "a/", "--dest-prefix", "ours/");
        debiansMirror("--prefix", "a/", "--dest-prefix", "theirs/");
        awaitContents("ours/", "1 one 2 two");
        awaitContents("theirs/", "1 one 2 two");
        run("\nput a/3 three\nput a/1 uno\ndel a/2\n\n\n", "txn");
        run("", "put", "a/3", "tre");
        awaitContents("ours/", "1 uno 3 tre");
        awaitContents("theirs/", "1 uno 3 tre");
        assertThat(versions("ours/")).isEqualTo(versions("theirs/")).isNotEmpty();
    }

    private List<String> versions(String prefix) {
        return run("", "get", prefix, "--prefix", "-w", "fields")
                .lines()
                .filter(it -> it.startsWith("\"Version\""))
                .toList();
    }

    @Test
    void aPrefixMayBeCutOff() throws Exception {
        run("", "put", "deep/b/1", "one");
        mirror("--prefix", "deep/", "--no-dest-prefix");
        awaitContents("b/", "1 one");
    }

    @Test
    void fromARevisionOnOnlyChangesAreCopied() throws Exception {
        run("", "put", "r/old", "1");
        var put = run("", "put", "r/new", "2", "-w", "json");
        var revision = put.replaceFirst("(?s).*\"revision\":(\\d+).*", "$1");
        mirror("--prefix", "r/", "--dest-prefix", "s/", "--rev", revision);
        awaitContents("s/", "new 2");
    }

    @Test
    void theDestinationHasAUserOfItsOwn(@TempDir Path other) throws Exception {
        try (var guarded = SingleMember.startEtcd(other)) {
            var there = "--endpoints=" + guarded.url();
            PatientEtcdctl.run(V3, there, "user", "add", "root:pw");
            assertThat(PatientEtcdctl.run(V3, there, "auth", "enable").exitCode())
                    .isZero();
            run("", "put", "u/1", "one");
            mirrorTo(guarded.url(), "--prefix=u/", "--dest-user=root", "--dest-password=pw");
            eventually(
                    "the destination has the key",
                    () -> PatientEtcdctl.run(V3, there, "--user=root:pw", "get", "u/1"),
                    it -> it.out().contains("one"));
        }
    }

    /** etcd's make-mirror fails here: a deletion of a range is one revision, however many keys it has. */
    @Test
    void moreChangesOfOneRevisionThanATransactionMayHaveAreCopiedInParts() throws Exception {
        for (int part = 0; part < 2; part++) {
            int first = part * 100;
            var puts = IntStream.range(first, first + 100)
                    .mapToObj("put m/%03d x"::formatted)
                    .collect(Collectors.joining("\n"));
            run("\n" + puts + "\n\n\n", "txn");
        }
        mirror("--prefix", "m/", "--dest-prefix", "n/");
        awaitContents("n/", contents("m/"));
        assertThat(contents("n/").split(" ", -1)).hasSize(400);
        run("", "del", "m/", "--prefix");
        awaitContents("n/", "");
    }
}
