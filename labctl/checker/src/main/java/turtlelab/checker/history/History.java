package turtlelab.checker.history;

import java.io.IOException;
import java.util.function.ObjIntConsumer;

/** A recorded run. It is read several times, so that it need not fit into memory. */
public interface History {

    /** Passes the selected lines to the reader in order, with their 1-based numbers. */
    void read(LineFilter filter, ObjIntConsumer<HistoryLine> reader) throws IOException;

    /** A filter that selects lines before they are parsed. */
    interface LineFilter {
        /** An operation is a request with its outcome: a unary call or a short watch. */
        boolean accepts(int number, boolean isOperation);
    }
}
