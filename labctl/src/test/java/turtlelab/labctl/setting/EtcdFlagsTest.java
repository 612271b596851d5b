package turtlelab.labctl.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import turtlelab.drivers.api.Tools;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Output;

/**
 * Tests that real etcd knows every flag that a lab may set, and accepts our converted values.
 */
class EtcdFlagsTest {

    private static final Pattern FLAG = Pattern.compile("(?m)^  --([a-z0-9-]+) ");

    /**
 * Sample values of each type as users write them, chosen to fit many flags.
 */
    private static final List<String> WRITTEN =
            List.of("2s", "16M", "true", "7", "http://[::1]:1", "info", "periodic", "basic", "zap");

    @BeforeAll
    static void lookForEtcd() {
        assumeTrue(
                Tools.lacking(System.getenv(), "etcd").isEmpty(),
                "skipped: no etcd on the PATH (apt install etcd-server)");
    }

    @Test
    void itTakesEveryFlagThatALabMaySet() {
        var words = new ArrayList<>(List.of("etcd"));
        for (var flag : Flags.all()) {
            if (OwnAffair.of(flag).isEmpty()) {
                words.add("--%s=%s".formatted(flag.name(), example(flag)));
            }
        }
        words.add("--version");
        var answer = run(words);
        assertThat(answer.exitCode()).as(answer.err()).isZero();
        assertThat(words).hasSizeGreaterThan(40);
    }

    private static String example(Flag flag) {
        return WRITTEN.stream()
                .flatMap(text -> flag.form().reading().apply(text).stream())
                .findFirst()
                .orElseThrow(() -> new AssertionError("no example for " + flag.name()));
    }

    @Test
    void weKnowEveryFlagOfIts() {
        var help = run(List.of("etcd", "--help"));
        var known = Flags.all().stream().map(Flag::name).toList();
        assertThat(FLAG.matcher(help.out() + help.err()).results().map(it -> it.group(1)))
                .hasSizeGreaterThan(40)
                .isSubsetOf(known);
    }

    private static Output run(List<String> words) {
        return new LocalShell(Duration.ofSeconds(10)).run(Command.of(words));
    }
}
