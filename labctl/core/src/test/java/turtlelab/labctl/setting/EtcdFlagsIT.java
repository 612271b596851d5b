package turtlelab.labctl.setting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/** Tests that real etcd has no flag that a lab lacks, and accepts our converted values. */
@NeedsEtcd
class EtcdFlagsIT {

    private static final Pattern FLAG = Pattern.compile("(?m)^  --([a-z0-9-]+) ");

    /** Sample values of each type as users write them, chosen to fit many flags. */
    private static final List<String> WRITTEN =
            List.of("2s", "16M", "true", "7", "http://[::1]:1", "info", "periodic", "basic", "zap");

    @Test
    void etcdAcceptsOurValuesForItsFlags() {
        var itsFlags = flagsOfEtcd();
        var args = new ArrayList<>(List.of("etcd"));
        for (var flag : EtcdFlags.all()) {
            if (ReservedFlags.of(flag).isEmpty() && itsFlags.contains(flag.name())) {
                args.add("--%s=%s".formatted(flag.name(), example(flag)));
            }
        }
        args.add("--version");
        var answer = run(args);
        assertThat(answer.exitCode()).as(answer.err()).isZero();
        assertThat(args).hasSizeGreaterThan(40);
    }

    private static String example(EtcdFlag flag) {
        return WRITTEN.stream()
                .flatMap(text -> flag.format().parser().apply(text).stream())
                .findFirst()
                .orElseThrow(() -> new AssertionError("no example for " + flag.name()));
    }

    @Test
    void theCatalogHasEveryEtcdFlag() {
        var known = EtcdFlags.all().stream().map(EtcdFlag::name).toList();
        assertThat(flagsOfEtcd()).hasSizeGreaterThan(40).isSubsetOf(known);
    }

    private static List<String> flagsOfEtcd() {
        var help = run(List.of("etcd", "--help"));
        return FLAG.matcher(help.out() + help.err())
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    private static ShellOutput run(List<String> args) {
        return new LocalShell(TestTimeouts.ofSeconds(10)).run(ShellCommand.of(args));
    }
}
