package turtlelab.system.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.common.fixture.SingleMember;
import turtlelab.etcdctl.EtcdctlResult;

/**
 * A command line on which the etcdctl implementations must agree.
 *
 * @param compared {@code =} all, {@code h} all but stdout (which is help), {@code 1} exit code and
 *     the first line of stderr
 * @param api 2 or 3
 * @param variables the environment, including {@code ETCDCTL_API}
 * @param input its stdin
 * @param args {@code URL} is replaced by the server's, {@code LEASE} by the lease granted last
 */
record EtcdctlCase(String compared, String api, Map<String, String> variables, List<String> args, String input) {

    private static final Pattern LINE = Pattern.compile("([=h1]) ([23]) (.*)");
    private static final Pattern V2_TTL = Pattern.compile("(?<=^TTL: |\"TIME\",\"ttl\":)\\d+");

    /** Long timeouts, so that a busy host does not change the output. */
    private static final List<String> V2_TIMEOUT = List.of("--timeout", "20s", "--total-timeout", "60s");

    private static final List<String> V3_TIMEOUT = List.of("--dial-timeout", "60s", "--command-timeout", "60s");

    static List<EtcdctlCase> read(String name) {
        try (var in = EtcdctlCase.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), UTF_8)
                    .lines()
                    .filter(it -> !it.isBlank() && !it.startsWith("#"))
                    .map(EtcdctlCase::of)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static EtcdctlCase of(String text) {
        var parts = LINE.matcher(text);
        assertThat(parts.matches()).as(text).isTrue();
        var halves = parts.group(3).split(" << ", 2);
        var input = halves.length < 2 ? "" : halves[1].replace("\\n", "\n");
        var variables = new TreeMap<>(Map.of("ETCDCTL_API", parts.group(2)));
        var args = new ArrayList<String>();
        for (var word : halves[0].split(" ", -1)) {
            if (args.isEmpty() && word.startsWith("ETCDCTL_")) {
                var variable = word.split("=", 2);
                variables.put(variable[0], variable[1]);
            } else {
                args.add(word.equals("''") ? "" : word.replace('~', ' '));
            }
        }
        return new EtcdctlCase(parts.group(1), parts.group(2), variables, args, input);
    }

    Map<String, String> environmentAt(String url) {
        var environment = new TreeMap<>(variables);
        environment.replaceAll((_, value) -> value.equals("URL") ? url : value);
        return environment;
    }

    List<String> argsAt(String url, String lease) {
        var all = new ArrayList<String>();
        if (!namesEndpoints()) {
            all.addAll(List.of("--endpoints", url));
        }
        if (args.stream().noneMatch(it -> it.matches("--(command-|total-)?timeout"))) {
            all.addAll(api.equals("2") ? V2_TIMEOUT : V3_TIMEOUT);
        }
        for (var word : args) {
            all.add(word.equals("LEASE") ? lease : word.replace("URL", url));
        }
        return all;
    }

    private boolean namesEndpoints() {
        return variables.containsValue("URL")
                || args.stream().anyMatch(it -> it.contains("URL"))
                || args.contains("--endpoints");
    }

    /** The part of a result that is compared. */
    String comparedText(EtcdctlResult result) {
        var err = masked(withoutKeptDifferences(result.err()));
        var seen = switch (compared) {
            case "=" -> masked(withoutKeptDifferences(result.out())) + "-- stderr\n" + err;
            case "h" -> err;
            default -> err.lines().limit(1).collect(Collectors.joining());
        };
        int exitCode = api.equals("2") && result.exitCode() == 128 ? 1 : result.exitCode();
        return "exit " + exitCode + "\n" + seen.replaceAll("(?ms)(^-- stderr\n)(\\S+ is healthy: [^\n]*\n)+", "$1\n");
    }

    /** Evens out what the manual lists under "labctl ctl and bin/etcdctl". */
    private static String withoutKeptDifferences(String text) {
        var ascii = text.replace('│', '|').replace('─', '-').replaceAll("[┌┬┐├┼┤└┴┘]", "+");
        return ascii.replaceAll("(?m)^(\\+[-+]+\n)\\1+", "$1")
                .replace("response_put", "ResponsePut")
                .replace("response_range", "ResponseRange")
                .replace("response_delete_range", "ResponseDeleteRange")
                .replaceAll("'(etcdctl del --prefix \\S+)'", "$1")
                .replaceAll("(?m)^(Deprecated: Use `etcdutl .*\\n|In etcd v3.6, .*)\\n", "")
                .replaceAll("(?m)^hint: no leader: .*$", ""); // in place of an empty line
    }

    /** Removes what varies between runs, and the logs of upstream etcdctl's libraries. */
    private static String masked(String text) {
        return text.lines()
                .filter(it -> !it.startsWith("{\"level\":\"warn\"") && !it.startsWith("stty: "))
                .map(EtcdctlCase::maskedLine)
                .map(EtcdctlCase::withGrantedTtl)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** The cases set multiples of ten seconds, of which a slow host has used up a few when they are printed. */
    private static String withGrantedTtl(String line) {
        return V2_TTL.matcher(line)
                .replaceAll(it -> String.valueOf(Math.ceilDiv(Integer.parseInt(it.group()), 10) * 10));
    }

    private static String maskedLine(String line) {
        var table = line.replaceAll("(?<=true \\|) +[\\d.]+[µm]?s", " TIME");
        table = line.matches("[|+].*") ? table.replaceAll("-+", "-") : table;
        return table.replaceAll("(?<=[|]) +| +(?=[|])", " ")
                .replaceAll("(" + Pattern.quote(SingleMember.HOST) + "|127\\.9\\.1\\.[1-8]):\\d+", "HOST")
                // turtled reports a later version, with more fields, than Debian's etcd.
                .replaceAll("(?<!etcdctl version: )3\\.5\\.30", "3.4.23")
                .replaceAll(",\"storageVersion\":.*?\"downgradeInfo\":\\{}", "")
                .replaceAll("(?<=:)\\d{13,20}\\b", "ID")
                .replaceAll(" {0,3}\\b[0-9a-f]{13,16}\\b", " ID")
                .replaceAll("^ ID", "ID")
                .replaceAll("(l=http://[\\d.]+:2380),(one=http://HOST)", "$2,$1")
                .replaceAll("(\"dbSize\\w*\":|\"DBSize\" : )\\d+|\\d+ kB", "$1SIZE")
                .replaceAll("\\b\\d{16,20}\\b", "ID")
                .replaceAll("remaining\\(\\d+s\\)|(?<=\"(TTL|ttl)\"( :|:) ?)2\\d\\d\\b", "LEFT")
                .replaceAll("(?<=took = |\"took\":\"|\"Took\" : )[\\d.]+(µ|m|n)?s", "TIME")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
                .replaceAll("^\\d{4}/?-?\\d\\d/?-?\\d\\d [\\d:.]+ [CW] \\| ", "")
                .replaceAll("(true|false), (\\d+), \\d+, \\d+, $", "$1, $2, N, N, ")
                .replaceAll("(\"raft\\w*Index\":|\"Raft\\w*Index\" : )\\d+", "$1N")
                .replaceAll("\\d+ \\| +\\d+ \\| +\\| *$|\\d+ \\| +\\d+ \\| +\\|$", "N");
    }
}
