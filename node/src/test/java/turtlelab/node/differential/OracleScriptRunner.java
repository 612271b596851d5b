package turtlelab.node.differential;

import io.grpc.Metadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import turtlelab.common.base.TestTimeouts;

/**
 * A runner that sends a script's lines to one server. The first word selects the protocol:
 *
 * <pre>
 * grpc KV/Range key: "a"                    one request over gRPC
 * POST /v3/kv/range {"key":"{{base64 a}}"}  one over HTTP; | lines are its body too; the path may
 *                                           end with a header, [Grpc-Timeout=1S]
 * etcdctl get a                             one by etcdctl; | lines are what it reads
 * open w Watch/Watch                        a stream called w; or: open w /v3/watch JSON
 * talk w                                    goes on with it: &gt; REQUEST sends, &lt; N reads N
 *                                           answers, &lt;~ N reads N in whatever order
 * close w                                   ends it
 * </pre>
 */
final class OracleScriptRunner implements OracleScript.Responder, AutoCloseable {
    private static final long RECEIVE_MILLIS = TestTimeouts.millis(20_000);

    private final ScriptGrpcClient grpc;
    private final ScriptHttpClient http;
    private final OracleEtcdctl etcdctl;
    private final Map<String, ScriptStream> lines = new HashMap<>();

    OracleScriptRunner(OracleServer server) {
        grpc = new ScriptGrpcClient(server.address());
        http = new ScriptHttpClient(server.url());
        etcdctl = new OracleEtcdctl(server.url());
    }

    @Override
    public String response(List<String> request) throws Exception {
        var first = ScriptMacros.expanded(request.getFirst()).split(" ", 3);
        var rest = first.length > 2 ? first[2] : "";
        var more = request.subList(1, request.size());
        var answer = switch (first[0]) {
            case "grpc" -> grpc.unary(first[1], rest);
            case "GET", "POST", "PUT", "OPTIONS" -> http.send(first[0], first[1], rest + body(more));
            case "etcdctl" -> etcdctl.run(first[1] + " " + rest, body(more));
            case "open" -> open(first[1], rest.split(" ", 2), more);
            case "talk" -> exchange(first[1], more);
            case "close" -> closed(first[1]);
            default -> throw new IllegalArgumentException("no language " + first[0]);
        };
        return ResponseMask.apply(answer);
    }

    private static String body(List<String> more) {
        return more.stream()
                .filter(line -> line.startsWith("|"))
                .map(line -> ScriptMacros.expanded(line.substring(1).strip()) + "\n")
                .collect(Collectors.joining());
    }

    private String open(String name, String[] args, List<String> more) throws Exception {
        var target = args[0];
        var rest = args.length > 1 ? args[1] : "";
        lines.put(name, target.startsWith("/") ? http.open(target, rest) : grpc.open(target, headers(rest)));
        return exchange(name, more);
    }

    /** In the form {@code name=value}. */
    private static Metadata headers(String text) {
        var headers = new Metadata();
        if (!text.isEmpty()) {
            var pair = text.split("=", 2);
            headers.put(Metadata.Key.of(pair[0], Metadata.ASCII_STRING_MARSHALLER), pair[1]);
        }
        return headers;
    }

    private String exchange(String name, List<String> more) throws Exception {
        var line = lines.get(name);
        if (line == null) {
            throw new IllegalArgumentException("no stream " + name);
        }
        var receive = new ArrayList<String>();
        for (var step : more) {
            if (step.startsWith(">")) {
                line.send(ScriptMacros.expanded(step.substring(1).strip()));
            } else if (step.startsWith("<~ ")) {
                receive.addAll(
                        receive(line, step.substring(3)).stream().sorted().toList());
            } else {
                receive.addAll(receive(line, step.substring(2)));
            }
        }
        return String.join("\n", receive);
    }

    private static List<String> receive(ScriptStream line, String count) throws InterruptedException {
        var receive = new ArrayList<String>();
        while (receive.size() < Integer.parseInt(count)) {
            var answer = line.next(RECEIVE_MILLIS);
            receive.add(answer == null ? "(nothing)" : answer);
        }
        return receive;
    }

    private String closed(String name) {
        var line = lines.remove(name);
        if (line != null) {
            line.cancel();
        }
        return "";
    }

    @Override
    public void close() throws Exception {
        lines.values().forEach(ScriptStream::cancel);
        grpc.close();
        http.close();
    }
}
