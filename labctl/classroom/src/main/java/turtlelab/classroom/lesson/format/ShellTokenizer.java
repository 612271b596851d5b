package turtlelab.classroom.lesson.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.command.RefusedLineException;

/**
 * The tokenizer of lessons and the command box. Typed text gives the words that {@code sh} would give, and whatever a
 * shell would expand is refused. In a lesson's file only quotes are special, so that existing lessons keep their
 * meaning.
 */
public final class ShellTokenizer {
    /** Longer operators come first. */
    private static final List<String> OPERATORS =
            List.of("2>&1", "&&", "||", ">>", "<<", "|", "&", ";", "<", ">", "\n");

    private static final String CURLY_QUOTES = "“”„‘’";

    private final String text;
    private final boolean isTyped;
    private int at;

    /** A word without its quotes, or an operator. The end of a line is the operator {@code "\n"}. */
    public record Token(String text, boolean isOperator) {
        public boolean is(String operator) {
            return isOperator && text.equals(operator);
        }
    }

    private ShellTokenizer(String text, boolean isTyped) {
        this.text = text;
        this.isTyped = isTyped;
    }

    public static ShellTokenizer ofTyped(String text) {
        return new ShellTokenizer(text, true);
    }

    /** The words of a lesson's command; throws {@link RefusedLineException} if it has an operator. */
    static List<String> splitLessonLine(String text) {
        var tokenizer = new ShellTokenizer(text, false);
        var words = new ArrayList<String>();
        for (var token = tokenizer.next(); token.isPresent(); token = tokenizer.next()) {
            if (token.get().isOperator()) {
                throw tokenizer.refuse(token.get().text().charAt(0));
            }
            words.add(token.get().text());
        }
        return words;
    }

    /** The text that has not been read. */
    public String rest() {
        return text.substring(at);
    }

    /** Reads the rest of the line as it is, for a command's input. */
    public String readRawLine() {
        int end = text.indexOf('\n', at);
        var line = text.substring(at, end < 0 ? text.length() : end);
        at = end < 0 ? text.length() : end + 1;
        return line;
    }

    /** Reads the next token; empty at the end of the text. */
    public Optional<Token> next() {
        skipBlanks();
        if (at == text.length()) {
            return Optional.empty();
        }
        for (var operator : OPERATORS) {
            if (text.startsWith(operator, at)) {
                at += operator.length();
                return Optional.of(new Token(operator, true));
            }
        }
        return Optional.of(new Token(readWord(), false));
    }

    private void skipBlanks() {
        while (at < text.length()) {
            if (isBlank(text.charAt(at))) {
                at++;
            } else if (isTyped && text.startsWith("\\\n", at)) {
                at += 2;
            } else if (isTyped && text.charAt(at) == '#') {
                int end = text.indexOf('\n', at);
                at = end < 0 ? text.length() : end;
            } else {
                return;
            }
        }
    }

    private boolean isBlank(char next) {
        return (isTyped ? " \t" : " \t\n\r\f\u000b").indexOf(next) >= 0;
    }

    private String readWord() {
        int start = at;
        var word = new StringBuilder();
        while (at < text.length() && !isBlank(text.charAt(at)) && "|&;<>\n".indexOf(text.charAt(at)) < 0) {
            char next = text.charAt(at++);
            if (next == '\'' || next == '"') {
                readQuoted(next, word);
            } else if (isTyped && next == '\\') {
                readEscaped(word);
            } else if (isExpanded(next, word)) {
                throw refuse(next);
            } else {
                word.append(next);
            }
        }
        // To a shell, a digit before a redirection is a file descriptor.
        if (text.substring(start, Math.min(at + 1, text.length())).matches("[0-9][<>]")) {
            throw refuse(text.charAt(at));
        }
        return word.toString();
    }

    private boolean isExpanded(char next, StringBuilder word) {
        return switch (next) {
            case '`' -> true;
            case '$' -> !isTyped || beginsExpansion();
            case '(', ')' -> isTyped;
            case '~' -> isTyped && word.isEmpty();
            case '*', '[' -> isTyped && word.indexOf("://") < 0; // no file matches a URL
            case '?' -> isTyped && word.isEmpty(); // after a word it is a question mark, or a URL's query
            default -> isTyped && CURLY_QUOTES.indexOf(next) >= 0;
        };
    }

    /** A dollar sign is plain text at the end of a word, as in a pattern for grep. */
    private boolean beginsExpansion() {
        return at < text.length() && " \t\n|".indexOf(text.charAt(at)) < 0;
    }

    private void readEscaped(StringBuilder word) {
        if (at == text.length()) {
            throw new RefusedLineException("the line ends with a backslash: add the rest of the command");
        }
        char next = text.charAt(at++);
        if (next != '\n') {
            word.append(next);
        }
    }

    private void readQuoted(char quote, StringBuilder word) {
        boolean isInterpreted = isTyped && quote == '"';
        while (at < text.length()) {
            char next = text.charAt(at++);
            if (next == quote) {
                return;
            }
            if (isInterpreted && next == '\\' && at < text.length() && "$`\"\\\n".indexOf(text.charAt(at)) >= 0) {
                readEscaped(word);
            } else if (isInterpreted && (next == '`' || (next == '$' && beginsExpansion() && text.charAt(at) != '"'))) {
                throw refuse(next);
            } else {
                word.append(next);
            }
        }
        throw new RefusedLineException("a quote is not closed: close it");
    }

    private RefusedLineException refuse(char sign) {
        if (!isTyped) {
            return new RefusedLineException("no shell reads this line: write one command, without | & ; < > $");
        }
        if (CURLY_QUOTES.indexOf(sign) >= 0) {
            return new RefusedLineException(sign + " is a typographic quote: type \" or ' instead");
        }
        return new RefusedLineException(
                "no shell reads this line, so %s does not work here. If it is text, put it in single quotes"
                        .formatted(sign));
    }
}
