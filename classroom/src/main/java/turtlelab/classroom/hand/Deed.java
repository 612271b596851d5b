package turtlelab.classroom.hand;

import java.util.List;
import java.util.regex.Pattern;

/**
 * An action with validated arguments, none of which can be mistaken for an option. Invalid arguments cause an {@link IllegalArgumentException} with a message for the user.
 */
public record Deed(Verb verb, List<String> words) {
    public Deed {
        words = List.copyOf(words);
        if (words.size() != verb.takes.size()) {
            throw new IllegalArgumentException(
                    "%s takes %d arguments, not %d".formatted(verb, verb.takes.size(), words.size()));
        }
        for (int i = 0; i < words.size(); i++) {
            verb.takes.get(i).check(words.get(i));
        }
    }

    /**
 * The actions that a page can request.
 */
    public enum Verb {
        KILL(Word.NAME),
        PAUSE(Word.NAME),
        RESUME(Word.NAME),
        START(Word.NAME),
        ISOLATE(Word.NAME),
        CUT(Word.NAME, Word.NAME),
        SLOW(Word.NAME),
        HEAL(Word.NUMBER),
        HEAL_ALL,
        ADD,
        REMOVE(Word.NAME),
        LEAD(Word.NAME),
        /**
 * Takes a node, a key and a value.
 */
        PUT(Word.NAME, Word.TEXT, Word.TEXT),
        /**
 * Takes a node and a key.
 */
        GET(Word.NAME, Word.TEXT),
        TIME_FULL,
        TIME_TENTH,
        TIME_HUNDREDTH,
        TIME_HAND,
        /**
 * Advances to the next event or deadline.
 */
        TIME_NEXT,
        /**
 * Delivers the held message with this number.
 */
        LET_GO(Word.NUMBER),
        LOSE(Word.NUMBER),
        LESSON_START(Word.NAME),
        LESSON_PREDICT(Word.NUMBER),
        LESSON_CHECK,
        LESSON_HINT,
        LESSON_SOLVE,
        LESSON_RESET,
        LESSON_NEXT;

        private final List<Word> takes;

        Verb(Word... takes) {
            this.takes = List.of(takes);
        }
    }

    private enum Word {
        NAME("[A-Za-z0-9][A-Za-z0-9._-]{0,62}", "a name has letters, digits, '.', '_' and '-'"),
        NUMBER("[0-9]{1,18}", "expected a number"),
        TEXT("[^\\x00]{1,1000}", "a key or value has 1 to 1000 characters");

        private final Pattern form;
        private final String rule;

        Word(String form, String rule) {
            this.form = Pattern.compile(form);
            this.rule = rule;
        }

        void check(String word) {
            if (!form.matcher(word).matches()) {
                throw new IllegalArgumentException(rule);
            }
        }
    }
}
