package turtlelab.system.commands;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import turtlelab.common.base.StdStreams;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.cli.PicocliSyntax;
import turtlelab.labctl.render.Terminal;

/** A command line for each command of labctl's tree. A command that needs no arguments is included by itself. */
final class CommandLines {

    /** The mark of a line that serves for ever, or starts a cluster of its own. It is stopped at its first output. */
    static final String ENDLESS = " …";

    /** The placeholder of a node's name. */
    static final String NODE = "{node}";

    private static final List<String> WRITTEN =
            """
            start {node}; stop {node}; restart {node}; kill {node}; pause {node}; resume {node}; replace {node}
            remove {node}; status {node}; logs {node}; config {node}; exec {node} true; what-if kill {node}
            kill leader; remove follower; restart --from {node}; add {node}; add; up
            fault add kill {node}; fault add kill leader; fault heal kill {node}; fault heal --all
            fault script leader-dies …; time; time timeout {node}; time deliver --from {node}
            certs renew {node}; certs revoke {node}; certs invalidate {node}
            ctl get k; ctl put k v; ctl del k --prefix; ctl set /k v; ctl member list; etcdutl version
            auto size; auto size 3; auto revoke {node}; auto volunteer {node}; auto demo …
            quorum --members 3; join --name n4 --seeds http://127.0.0.2:2379; check --for 1s
            discovery serve …; discovery show http://127.0.0.9/t; discovery rm http://127.0.0.9/t 1
            dns serve …; dns add {node} 127.0.0.9; dns rm {node}; dns wait --expect 1 --timeout 2s
            dns-cluster create --dns-timeout 2s
            view --no-open …; temporary -- true …; test …; bench …; compare add …; compare start …
            lesson start first-cluster …; lesson test first-cluster …; lesson new mine; lesson pack mine.zip mine
            lesson answer a; lesson predict 1; incident start no-space …; incident test no-space …
            incident new mine
            room serve …; room host …; room join 127.0.0.9:7380 --code 123456; room say hello
            room offer lesson first-cluster; room reset 1; room dismiss 1
            room handout half-day; room kit half-day kit.tar …
            tools install etcd@3.4.999; tools remove etcd@3.4.999; completion bash
            """.lines().flatMap(it -> Stream.of(it.split("; ", -1))).toList();

    private CommandLines() {}

    /** The lines, each without the program's name. It fails for a command that needs one to be written. */
    static List<String> all() {
        var lines = new ArrayList<>(WRITTEN);
        for (var command : commands()) {
            var own = WRITTEN.stream()
                    .filter(it -> (it + " ").startsWith(command + " "))
                    .toList();
            var usage = helpOf(command).replaceFirst("(?s).*?Usage: (.*?)\\n(?! ).*", "$1");
            if (usage.contains("NODE") && own.stream().noneMatch(it -> it.contains(NODE))) {
                throw new AssertionError("write a line with %s for `labctl %s`".formatted(NODE, command));
            }
            if (own.isEmpty()) {
                new PicocliSyntax().parse(List.of(command.split(" ", -1))); // throws if it needs arguments
                lines.add(command);
            }
        }
        return lines;
    }

    static List<String> commands() {
        return new PicocliSyntax()
                .listCommands().keySet().stream()
                        .filter(it -> it.startsWith("labctl "))
                        .map(it -> it.substring("labctl ".length()))
                        .toList();
    }

    static String helpOf(String command) {
        var text = new ByteArrayOutputStream();
        var printer = new PrintStream(text, true, UTF_8);
        var session = Labctl.session(Map.of(), Path.of("").toAbsolutePath())
                .with(new StdStreams(InputStream.nullInputStream(), printer, printer), Terminal.none());
        new Labctl(session).run(("help " + command).strip().split(" ", -1));
        return text.toString(UTF_8);
    }
}
