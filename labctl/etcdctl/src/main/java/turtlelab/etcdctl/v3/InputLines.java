package turtlelab.etcdctl.v3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Utf8;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.common.text.GoText;
import turtlelab.etcdctl.flag.CtlException;

/** A reader and tokenizer for the lines of an interactive command. */
public final class InputLines {

    private static final Pattern WORD = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"|'([^']*)'|[^'\"\\s]\\S*[^'\"\\s]?");

    private InputLines() {}

    /**
     * Reads one line without buffering, so later input stays unread. Empty if the input ends before
     * the line does.
     */
    public static Optional<String> read(InputStream in) {
        var bytes = new ByteArrayOutputStream();
        try {
            for (int next = in.read(); next != '\n'; next = in.read()) {
                if (next < 0) return Optional.empty();
                bytes.write(next);
            }
            if (!Utf8.isWellFormed(bytes.toByteArray())) {
                throw notUtf8();
            }
            return Optional.of(bytes.toString(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Splits a line as a shell would. */
    public static List<String> split(String line) {
        var words = new ArrayList<String>();
        for (var found = WORD.matcher(line); found.find(); ) {
            if (found.group(1) != null) words.add(unquote(found.group(1)));
            else if (found.group(2) != null) words.add(found.group(2));
            else words.add(found.group());
        }
        return words;
    }

    static String unquote(String inner) {
        try {
            return GoText.unquoted(inner);
        } catch (IllegalArgumentException _) {
            throw notUtf8();
        }
    }

    private static CtlException notUtf8() {
        return new CtlException(
                TxnScript.BAD_LINE, "Error: a line is not UTF-8: pass such a value to `put` on standard input");
    }
}
