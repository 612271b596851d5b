package turtlelab.checker.check;

import java.util.List;
import java.util.function.ToLongFunction;

/** Binary search in lists sorted by a non-unique number. */
final class SortedLists {
    private SortedLists() {}

    /** The count of items whose number is at most the given one. */
    static <T> int countUpTo(List<T> items, ToLongFunction<T> number, long max) {
        if (items.isEmpty() || number.applyAsLong(items.getLast()) <= max) {
            return items.size(); // the usual case while a list grows
        }
        int low = 0;
        int high = items.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (number.applyAsLong(items.get(middle)) <= max) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
