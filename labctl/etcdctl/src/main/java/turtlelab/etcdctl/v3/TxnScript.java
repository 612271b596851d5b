package turtlelab.etcdctl.v3;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import turtlelab.api.Compare;
import turtlelab.api.RequestOp;
import turtlelab.api.TxnRequest;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.flag.Pflags;

/**
 * A transaction as lines: compares, then what to do when they hold, then what to do otherwise; an
 * empty line ends each part.
 */
final class TxnScript {

    /** Exit code for a line that is not understood. */
    static final int BAD_LINE = 3;

    private final StdStreams streams;
    private final boolean isInteractive;

    TxnScript(StdStreams streams, boolean isInteractive) {
        this.streams = streams;
        this.isInteractive = isInteractive;
    }

    TxnRequest read() {
        var txn = TxnRequest.newBuilder();
        prompt("compares:");
        txn.addAllCompare(compares());
        if (txn.getCompareList().stream().anyMatch(it -> it.getTarget() == Compare.CompareTarget.LEASE)) {
            streams.err().println(ExtensionWarnings.format("lease(KEY)"));
        }
        prompt("success requests (get, put, del):");
        txn.addAllSuccess(requests());
        prompt("failure requests (get, put, del):");
        return txn.addAllFailure(requests()).build();
    }

    private void prompt(String text) {
        if (isInteractive) {
            streams.out().println(text);
        }
    }

    private List<Compare> compares() {
        return part().stream().map(CompareLine::read).toList();
    }

    private List<RequestOp> requests() {
        return part().stream().map(this::request).toList();
    }

    private List<String> part() {
        var lines = new ArrayList<String>();
        for (var line = line(); !line.isEmpty(); line = line()) {
            lines.add(line);
        }
        return lines;
    }

    /** Reads a line and strips it. */
    private String line() {
        return InputLines.read(streams.in())
                .orElseThrow(() -> new CtlException(BAD_LINE, "Error: EOF"))
                .strip();
    }

    private RequestOp request(String line) {
        var args = InputLines.split(line);
        if (args.size() < 2) {
            throw new CtlException(BAD_LINE, "Error: invalid txn compare request: " + line);
        }
        var operands = args.subList(1, args.size());
        try {
            return switch (args.getFirst()) {
                case "put" -> put(flags(V3Subcommand.PUT, operands));
                case "get" -> get(flags(V3Subcommand.GET, operands));
                case "del" -> delete(flags(V3Subcommand.DEL, operands));
                default -> throw invalid(line);
            };
        } catch (GoFlagException _) {
            throw invalid(line);
        }
    }

    /** The rest of stdin belongs to the script, so it cannot supply the value. */
    private static RequestOp put(ParsedFlags flags) {
        var nothing = InputStream.nullInputStream();
        return RequestOp.newBuilder()
                .setRequestPut(CtlKvRequests.put(flags, nothing))
                .build();
    }

    private static RequestOp get(ParsedFlags flags) {
        return RequestOp.newBuilder().setRequestRange(CtlKvRequests.get(flags)).build();
    }

    private static RequestOp delete(ParsedFlags flags) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(CtlKvRequests.delete(flags))
                .build();
    }

    private static ParsedFlags flags(V3Subcommand command, List<String> operands) {
        return new Pflags(command.flags()).parse(operands);
    }

    private static CtlException invalid(String line) {
        return new CtlException(BAD_LINE, "Error: invalid txn request: " + line);
    }
}
