package turtlelab.node.replica;

import turtlelab.node.consensus.FatalHandler;

/** A fatal handler that throws, for tests in which nothing may fail. */
public final class ThrowingHandler implements FatalHandler {
    @Override
    public void failed(String what, Throwable cause) {
        throw new IllegalStateException(what, cause);
    }

    @Override
    public void removed() {
        throw new IllegalStateException("removed");
    }
}
