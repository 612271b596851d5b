package turtlelab.etcdctl.v3;

import com.google.protobuf.ByteString;
import java.util.regex.Pattern;
import turtlelab.api.Compare;
import turtlelab.api.Compare.CompareResult;
import turtlelab.api.Compare.CompareTarget;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.flag.HexId;

/** One compare of a transaction: {@code mod("key") > "0"}. */
final class CompareLine {

    private static final Pattern LINE =
            Pattern.compile("\\s*\"((?:[^\"\\\\]|\\\\.)*)\"\\)\\s*(\\S+)\\s*\"((?:[^\"\\\\]|\\\\.)*)\".*");
    private static final Pattern START = Pattern.compile("\\s*\"((?:[^\"\\\\]|\\\\.)*)\"\\)\\s*(\\S*).*");

    private CompareLine() {}

    static Compare read(String line) {
        int bracket = line.indexOf('(');
        if (bracket < 0) {
            throw malformed(line);
        }
        var target = line.substring(0, bracket);
        var parts = LINE.matcher(line.substring(bracket + 1));
        if (!parts.matches()) {
            throw malformed(line + "; got " + understood(target, line.substring(bracket + 1)));
        }
        var compare = Compare.newBuilder()
                .setKey(ByteString.copyFromUtf8(InputLines.unquote(parts.group(1))))
                .setResult(result(parts.group(2), line));
        try {
            setTarget(compare, target, InputLines.unquote(parts.group(3)), line);
        } catch (NumberFormatException | GoFlagException _) {
            throw new CtlException(TxnScript.BAD_LINE, "Error: invalid txn compare request: " + line);
        }
        return compare.build();
    }

    private static String understood(String target, String rest) {
        var start = START.matcher(rest);
        return start.matches()
                ? "%s(\"%s\") %s \"\"".formatted(target, start.group(1), start.group(2))
                : target + "(\"\")  \"\"";
    }

    private static CompareResult result(String sign, String line) {
        return switch (sign) {
            case "=" -> CompareResult.EQUAL;
            case "!=" -> CompareResult.NOT_EQUAL;
            case ">" -> CompareResult.GREATER;
            case "<" -> CompareResult.LESS;
            default -> throw malformed(line + " (unknown operator " + sign + ")");
        };
    }

    private static void setTarget(Compare.Builder compare, String target, String value, String line) {
        switch (target) {
            case "ver", "version" -> compare.setTarget(CompareTarget.VERSION).setVersion(Long.parseLong(value));
            case "c", "create" -> compare.setTarget(CompareTarget.CREATE).setCreateRevision(Long.parseLong(value));
            case "m", "mod" -> compare.setTarget(CompareTarget.MOD).setModRevision(Long.parseLong(value));
            case "val", "value" -> compare.setTarget(CompareTarget.VALUE).setValue(ByteString.copyFromUtf8(value));
            case "lease" -> compare.setTarget(CompareTarget.LEASE).setLease(HexId.signed(value));
            default -> throw malformed(line + " (unknown target " + target + ")");
        }
    }

    private static CtlException malformed(String what) {
        return new CtlException(TxnScript.BAD_LINE, "Error: malformed comparison: " + what);
    }
}
