package turtlelab.labctl.cli.time;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.List;
import turtlelab.classroom.slowmotion.RuleSwitch;
import turtlelab.classroom.slowmotion.SlowMotionMessages;
import turtlelab.common.base.Json;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.MessageKinds;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.TerminalTable;

/**
 * A formatter of a lab's time mode and held messages, as text or as JSON.
 *
 * @param happened descriptions of what a step did; empty if no step was taken
 */
record TimePrinter(
        LiveLab lab, ClockSpeed clockSpeed, List<String> happened, RaftStatePrinter nodes, List<MessageEvent> held) {

    private static final int MAX_ROWS = 20;

    List<String> lines(int width) {
        var lines = new ArrayList<>(happened);
        new RuleSwitch(lab).find().ifPresent(it -> lines.addFirst(it.warning()));
        if (happened.isEmpty()) {
            var texts = new SlowMotionMessages(lab);
            lines.add(texts.details(clockSpeed));
            texts.unsupportedReason().ifPresent(lines::add);
            lines.addAll(SlowMotionMessages.forClients(clockSpeed));
        }
        if (clockSpeed != ClockSpeed.FULL) {
            lines.addAll(nodes.lines());
        }
        if (clockSpeed == ClockSpeed.HAND) {
            lines.addAll(
                    held.isEmpty() ? List.of("No message is held: `labctl time next` advances time.") : table(width));
        }
        return lines;
    }

    private List<String> table(int width) {
        var table = new TerminalTable("HELD", "FROM", "TO", "KIND", "TERM", "INDEX", "ENTRIES")
                .withOptional("ENTRIES", "INDEX");
        for (var message : held.subList(0, Math.min(held.size(), MAX_ROWS))) {
            table.row(
                    Long.toString(message.number()),
                    message.link().from(),
                    message.link().to(),
                    message.kind(),
                    Long.toString(message.term()),
                    orDash(message.index()),
                    orDash(message.entries()));
        }
        var lines = withFields(table.lines(width), width);
        if (held.size() > MAX_ROWS) {
            lines.add("and %d more, which --json lists".formatted(held.size() - MAX_ROWS));
        }
        return lines;
    }

    /** Puts each message's fields beside its row, or below it if the terminal is too narrow. */
    private List<String> withFields(List<String> rows, int width) {
        int column = rows.getFirst().length() + 2;
        var lines = new ArrayList<>(rows.subList(0, 1));
        for (int i = 1; i < rows.size(); i++) {
            var row = rows.get(i);
            var fields = describeFields(held.get(i - 1));
            if (fields.isEmpty() || column + fields.length() <= width) {
                lines.add((row + " ".repeat(Math.max(1, column - row.length())) + fields).strip());
            } else {
                lines.addAll(List.of(row, "      " + fields));
            }
        }
        return lines;
    }

    /** The name that the Raft paper and the view use, if it is another, and the arguments. */
    private static String describeFields(MessageEvent message) {
        var words = new ArrayList<String>();
        var rpc = MessageKinds.toRpcName(message.kind());
        if (Character.isUpperCase(rpc.charAt(0))) {
            words.add(rpc);
        }
        message.fields().forEach((name, value) -> words.add(name + "=" + value));
        return String.join(" ", words);
    }

    private static String orDash(long number) {
        return number == 0 ? "-" : Long.toString(number);
    }

    String json() {
        var texts = new SlowMotionMessages(lab);
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("pace", clockSpeed.toString())
                .put("rate", clockSpeed.rate())
                .put("changeable", texts.unsupportedReason().isEmpty())
                .put("remark", texts.unsupportedReason().orElseGet(() -> texts.details(clockSpeed)));
        happened.forEach(json.putArray("happened")::add);
        var messages = json.putArray("held");
        for (var message : held) {
            var fields = messages.addObject()
                    .put("number", message.number())
                    .put("from", message.link().from())
                    .put("to", message.link().to())
                    .put("kind", message.kind())
                    .put("term", message.term())
                    .put("index", message.index())
                    .put("entries", message.entries())
                    .putObject("fields");
            message.fields().forEach(fields::put);
        }
        nodes.addTo(json.putArray("nodes"));
        return Json.pretty(json);
    }
}
