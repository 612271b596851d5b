package turtlelab.etcdctl.v3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.etcdctl.EtcdctlResult;

/** Our client accepts every command and flag in the help of Debian's etcdctl. */
class EtcdctlFlagCoverageIT {

    private static final Pattern COMMAND = Pattern.compile("(?m)^(?:\t| {3})([a-z][a-z-]*(?: [a-z-]+)?)(?:\t| {2})");
    private static final Pattern FLAG = Pattern.compile("(?m)^\\s+(?:-\\w, )?(--[a-z-]+)");

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    @NeedsEtcd
    void everyCommandHasEveryFlagOfTheOriginal(String api) throws InterruptedException {
        var environment = Map.of("ETCDCTL_API", api);
        var commands = new ArrayList<String>();
        for (var word : listed(help(environment, ""))) {
            var below = listed(help(environment, word));
            if (below.isEmpty()) commands.add(word);
            below.forEach(it -> commands.add(word + " " + it));
        }
        commands.removeAll(List.of("help", "migrate"));
        assertThat(commands).hasSizeGreaterThan(30);
        for (var command : commands) {
            var ours = EtcdctlResult.ours(environment, (command + " --help").split(" "))
                    .out();
            assertThat(ours).startsWith("Usage: etcdctl " + command);
            assertThat(flags(ours)).as(command).containsAll(flags(help(environment, command)));
        }
    }

    private static String help(Map<String, String> environment, String command) throws InterruptedException {
        var words = List.of((command + " --help").strip().split(" "));
        return EtcdctlResult.debians(environment, "", words).out();
    }

    private static List<String> listed(String help) {
        int start = help.indexOf("COMMANDS:");
        return start < 0 ? List.of() : found(COMMAND, help.substring(start));
    }

    private static List<String> flags(String help) {
        return found(FLAG, help).stream().filter(it -> !it.equals("--help")).toList();
    }

    private static List<String> found(Pattern what, String text) {
        return what.matcher(text).results().map(it -> it.group(1)).toList();
    }

    @Test
    void migrateSaysWhyItCannotExistAndWhatToDoInstead() {
        var etcdctlResult = EtcdctlResult.ours(Map.of(), "migrate", "--data-dir", "d");
        assertThat(etcdctlResult.exitCode()).isEqualTo(1);
        assertThat(etcdctlResult.err()).contains("files of a stopped etcd", "write them with `put`");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auth", "user", "role", "lease"})
    void aCommandGroupShowsTheHelp(String group) {
        assertThat(EtcdctlResult.ours(Map.of(), group)).isEqualTo(EtcdctlResult.ours(Map.of(), "--help"));
    }
}
