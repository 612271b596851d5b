package turtlelab.classroom.console;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.classroom.command.AllowList;
import turtlelab.classroom.command.BoxTool;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.lesson.run.ExerciseTools;
import turtlelab.common.host.UserShell;
import turtlelab.common.http.SimpleHttp;

/**
 * A runner of the command box's own tools.
 *
 * @param exported the box's variables, which {@code export} and {@code unset} change
 */
record BoxToolRunner(ExerciseTools tools, AllowList allowList, Map<String, String> exported) {
    private static final String CERTS = "certs";
    private static final String HELP = """
            This box acts on your own lab. It is no shell, but it understands these:
              labctl, etcdctl, etcdutl, kubectl    Tab completes, and `etcdctl help` lists the commands
              curl URL [-X POST -d JSON -H TEXT]   /health, /metrics and the JSON gateway of your nodes
              ... | grep [-icnovEF] [-A N] TEXT    also head, tail, wc, base64 -d and hexdump -C
              ls, cat FILE, rm [-r] FILE           your files; > FILE and < FILE redirect
              export ETCDCTL_USER=root:secret      also etcdctl's other variables, and unset
              echo, printf, <<EOF                  input for a command; or type it on the next lines
              time, &&, ;, &, clear
            Shift+Enter begins a new line, and Ctrl+C cancels the newest command.
            """;

    /** Runs a tool at the start of a pipeline. For a filter, it prints the lines that the filter is to read. */
    void run(BoxTool tool, ParsedCommand command, String input, PrintStream out) throws IOException {
        var operands = command.operands();
        switch (tool) {
            case HELP -> out.print(HELP);
            case CLEAR -> {} // the page clears itself
            case ECHO -> out.print(String.join(" ", operands) + (command.flags().containsKey("n") ? "" : "\n"));
            case PRINTF -> out.print(format(String.join("", operands)));
            case EXPORT -> export(operands, out);
            case UNSET -> operands.forEach(exported::remove);
            case CURL -> out.print(tools.send(toRequest(command)));
            case RM -> ScratchFiles.remove(command);
            case LS -> list(operands, out);
            case HEXDUMP -> throw new RefusedLineException("hexdump reads a command's output here: add | hexdump -C");
            case BASE64, CAT, GREP, HEAD, TAIL, WC -> {
                tools.copyOrderLog();
                var files = filesOf(tool, command);
                out.print(files.isEmpty() ? input : "");
                for (var file : files) {
                    out.print(ScratchFiles.read(Path.of(file)));
                }
            }
        }
    }

    /** The certificates are not in the seat's folder, but commands name them as if they were. */
    private void list(List<String> operands, PrintStream out) throws IOException {
        tools.createScratch();
        tools.copyOrderLog();
        var scratch = Path.of(allowList.scope().scratch());
        var certs = Path.of(allowList.scope().certs());
        var path = operands.isEmpty() ? scratch : Path.of(operands.getFirst());
        if (Files.exists(certs) && path.equals(scratch)) {
            out.println(CERTS + "/");
        }
        ScratchFiles.list(Files.exists(certs) && path.equals(scratch.resolve(CERTS)) ? certs : path, out);
    }

    static List<String> filesOf(BoxTool tool, ParsedCommand command) {
        return command.operands().stream().skip(tool == BoxTool.GREP ? 1 : 0).toList();
    }

    private static String format(String text) {
        var printed = text.replace("\\n", "\n").replace("\\t", "\t");
        if (printed.contains("%") || printed.contains("\\")) {
            throw new RefusedLineException("printf knows only \\n and \\t here: use echo for other text");
        }
        return printed;
    }

    private void export(List<String> assignments, PrintStream out) {
        var added = new HashMap<String, String>();
        for (var assignment : assignments) {
            var parts = assignment.split("=", 2);
            if (parts.length < 2) {
                throw new RefusedLineException("write export NAME=VALUE");
            }
            added.put(parts[0], parts[1]);
        }
        var _ = allowList.checkVariables(added);
        exported.putAll(added);
        if (added.isEmpty()) {
            exported.forEach((name, value) -> out.println(UserShell.SH.export(name, value)));
        }
    }

    private SimpleHttp.Request toRequest(ParsedCommand curl) {
        if (curl.operands().isEmpty()) {
            throw new RefusedLineException("curl needs a URL: `labctl env` prints those of your nodes");
        }
        var url = curl.operands().getFirst().replaceFirst("^(?!https?://)", "http://");
        var request = switch (curl.flag("X").orElse(curl.flag("d").isPresent() ? "POST" : "GET")) {
            case "GET" -> SimpleHttp.Request.get(url);
            case "POST" ->
                SimpleHttp.Request.postJson(
                                url, allowList.checkPost(url, curl.flag("d").orElse("")))
                        .repeatable(false);
            default -> throw new RefusedLineException("curl can GET and POST here");
        };
        for (var header : curl.flags().getOrDefault("H", List.of())) {
            if (header.matches("(?i)authorization: *[\\w.-]+")) {
                request = request.withToken(header.replaceFirst("^.*: *", ""));
            } else if (!header.matches("(?i)content-type: *application/json")) {
                throw new RefusedLineException(
                        "curl takes the headers `Authorization: TOKEN` and `Content-Type: application/json` here");
            }
        }
        return request;
    }
}
