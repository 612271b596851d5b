package turtlelab.labctl.lab.action;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.EtcdVersion;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.setting.EtcdFeature;

/** A wrapper around the engine's own tools for checking and restoring a snapshot. */
record SnapshotTool(LiveLab lab, Path file, long bumpedRevisions) {
    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final int BLOCK = 512;
    private static final int CHECKSUM = 32;

    /**
     * Verifies the whole file and returns the warnings. Uses turtled for etcd too, whose tools
     * panic or hang on some corruption.
     *
     * @throws LabException with the reason, if the file is rejected
     */
    List<String> check() {
        var isEtcd = lab.spec().engine() == Engine.ETCD;
        var turtled = isEtcd ? lab.programs().findTurtled() : Optional.of(program());
        // turtled refuses a storage format that it does not know.
        boolean isKnown = lab.engine().minorVersions().stream().noneMatch(EtcdVersion::isNewerThanKnown);
        var warnings = turtled.filter(_ -> isKnown)
                .map(it -> expect(run(it, "status", List.of())))
                .orElse("");
        if (isEtcd && !run(program(), "status", List.of()).succeeded()) {
            throw failure(("etcd cannot read %s. If an earlier build of turtled saved it,"
                            + " create a turtled lab from it and save it again")
                    .formatted(file));
        }
        return warnings.lines().toList();
    }

    /** Makes one data dir. */
    void restore(List<String> flags) {
        var all = new ArrayList<>(flags);
        all.add("--skip-hash-check=" + !hasChecksum());
        if (bumpedRevisions > 0) {
            if (program().endsWith("etcdctl") || !lab.engine().has(EtcdFeature.REVISION_BUMP)) {
                throw failure("--bump-revision needs the etcdutl of etcd 3.5.10 or later");
            }
            all.addAll(List.of("--bump-revision=" + bumpedRevisions, "--mark-compacted"));
        }
        expect(run(program(), "restore", all));
    }

    /** The database of a stopped etcd has no checksum. A truncated snapshot also lacks pages. */
    private boolean hasChecksum() {
        try {
            return Files.isRegularFile(file) && Files.size(file) % BLOCK == CHECKSUM;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path program() {
        return lab.engine()
                .etcdOfHost(lab.spec().nodes().getFirst())
                .map(it -> toolBeside(it.path()))
                .orElseGet(() -> lab.programs().daemon(Engine.TURTLED));
    }

    private static Path toolBeside(Path etcd) {
        return ProgramLocator.restoreToolBeside(etcd)
                .orElseThrow(() ->
                        failure("no etcdutl or etcdctl beside %s: run `labctl tools install etcd`".formatted(etcd)));
    }

    private ShellOutput run(Path program, String subcommand, List<String> flags) {
        var args = new ArrayList<>(List.of(program.toString(), "snapshot", subcommand, file.toString()));
        args.addAll(flags);
        var environment = Map.of("ETCDCTL_API", "3", "TURTLED_HEAP", lab.spec().heap());
        return lab.programs().shell(TIMEOUT).run(ShellCommand.of(args).with(environment));
    }

    /** Requires success and returns stderr. */
    private static String expect(ShellOutput output) {
        if (!output.succeeded()) {
            var message = output.err().isBlank() ? output.out() : output.err();
            throw failure(message.strip().replaceFirst("^Error: ", ""));
        }
        return output.err();
    }

    private static LabException failure(String why) {
        return LabException.invalid("--from: " + why);
    }
}
