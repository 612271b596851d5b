package turtlelab.classroom.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.classroom.command.AllowList;
import turtlelab.classroom.command.BoxTool;
import turtlelab.classroom.command.CommandProfile;
import turtlelab.classroom.command.LessonScope;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.labctl.render.ExitCodes;

/** A runner of one typed pipeline: a source of input if there is one, then a command, then filters. */
final class PipelineRunner {
    private static final int MAX_INPUT_LENGTH = 2 << 20;

    private final TypedCommandRunner programs;
    private final TypedCommand typed;
    private final AllowList allowList;
    private final BoxToolRunner tools;

    PipelineRunner(TypedCommandRunner programs, Map<String, String> exported, TypedCommand typed) {
        this.programs = programs;
        this.typed = typed;
        var exercise = programs.tools();
        allowList = new AllowList(CommandProfile.SEAT, exercise.scope());
        tools = new BoxToolRunner(exercise, allowList, exported);
    }

    LessonScope scope() {
        return allowList.scope();
    }

    /** Runs it, and returns its exit code. The filters and files are checked before the command starts. */
    int run(LineSink screen) throws IOException, InterruptedException {
        var stages = new ArrayDeque<>(typed.stages());
        var input = readInput(stages);
        var file = Optional.ofNullable(
                        typed.redirects().getOrDefault(">", typed.redirects().get(">>")))
                .map(allowList::checkOutputFile);
        if (file.isPresent()) {
            programs.gate().requireSpace();
        }
        var kept = new StringBuilder();
        var first = stages.getFirst();
        if (!isFilter(first)) {
            stages.removeFirst();
        }
        boolean isHexDump = removeHexDump(stages);
        var sink = chain(stages, file.isEmpty() ? screen : line -> keep(line, kept), first);
        var output = new LineStream(sink);
        var errors = typed.redirects().containsKey("2>&1") ? output : new LineStream(screen);
        int exit;
        try (var out = new PrintStream(isHexDump ? new HexDumpStream(output) : output, true, UTF_8);
                var err = new PrintStream(errors, true, UTF_8)) {
            exit = runStage(first, input, out, err);
        }
        output.requireComplete();
        errors.requireComplete();
        // As in a shell, a grep without a match fails the pipeline only as its last command.
        boolean hasFailed =
                !sink.finish() && typed.stages().getLast().getFirst().equals("grep");
        if (file.isPresent()) {
            tools.tools().createScratch();
            ScratchFiles.write(file.get(), kept.toString(), typed.redirects().containsKey(">>"));
        }
        return exit == ExitCodes.OK && hasFailed ? 1 : exit;
    }

    /** Removes a hexdump that directly follows the command, and returns whether there was one. */
    private boolean removeHexDump(Deque<List<String>> filters) {
        if (filters.isEmpty() || !filters.getFirst().getFirst().equals(BoxTool.HEXDUMP.toString())) {
            return false;
        }
        var words = filters.removeFirst();
        var _ = allowList.checkTool(BoxTool.HEXDUMP, words.subList(1, words.size()));
        return true;
    }

    private static void keep(String line, StringBuilder kept) {
        if (kept.append(line).append('\n').length() > ScratchFiles.MAX_BYTES) {
            throw new RefusedLineException("the output is too large for a file");
        }
    }

    /** Reads the command's input, and removes the stage that provides it. */
    private String readInput(Deque<List<String>> stages) throws IOException, InterruptedException {
        var file = typed.redirects().get("<");
        var input = file == null ? typed.input() : capture(List.of("cat", "--", file), "");
        boolean hasSource = stages.size() > 1
                && stages.getFirst().getFirst().matches("echo|printf|cat")
                && BoxTool.named(typed.stages().get(1).getFirst())
                        .filter(it -> it.isFilter() || it == BoxTool.HEXDUMP)
                        .isEmpty();
        return hasSource ? capture(stages.removeFirst(), input) : input;
    }

    private String capture(List<String> words, String input) throws IOException, InterruptedException {
        if (words.getFirst().equals("cat")) {
            var files = allowList
                    .checkTool(BoxTool.CAT, words.subList(1, words.size()))
                    .operands();
            if (files.stream().mapToLong(it -> new File(it).length()).sum() > MAX_INPUT_LENGTH) {
                throw new RefusedLineException("a command's input is at most 2 MB here");
            }
        }
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        var _ = runStage(words, input, out, out);
        return bytes.toString(UTF_8);
    }

    private LineSink chain(Deque<List<String>> filters, LineSink last, List<String> first) {
        var sink = last;
        for (var words : filters.reversed()) {
            var tool = BoxTool.named(words.getFirst())
                    .filter(BoxTool::isFilter)
                    .orElseThrow(() -> new RefusedLineException(
                            "only grep, head, tail, wc and base64 can read a command's output here,"
                                    + " and hexdump as the first of them"));
            var command = allowList.checkTool(tool, words.subList(1, words.size()));
            if (!words.equals(first) && !BoxToolRunner.filesOf(tool, command).isEmpty()) {
                throw new RefusedLineException(tool + " takes no file after a pipe: put text with spaces in quotes");
            }
            sink = LineFilters.of(command, sink);
        }
        return sink;
    }

    private static boolean isFilter(List<String> words) {
        return BoxTool.named(words.getFirst()).filter(BoxTool::isFilter).isPresent();
    }

    private int runStage(List<String> words, String input, PrintStream out, PrintStream err)
            throws IOException, InterruptedException {
        var tool = BoxTool.named(words.getFirst());
        if (tool.isPresent()) {
            var command = allowList.checkTool(tool.get(), words.subList(1, words.size()));
            programs.checkLab(command);
            tools.run(tool.get(), command, input, out);
            return ExitCodes.OK;
        }
        var args = TypedCommand.toArgs(words);
        // labctl's other commands run a lesson's own lines, which the participant's variables must not change.
        var variables = new HashMap<>(args.getFirst().matches("etcdctl|ctl") ? tools.exported() : Map.of());
        variables.putAll(typed.variables());
        return programs.execute(new LessonLine.Run(args, false, input), allowList.checkVariables(variables), out, err);
    }
}
