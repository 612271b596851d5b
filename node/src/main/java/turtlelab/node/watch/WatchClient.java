package turtlelab.node.watch;

/** The receiver of a watch stream's responses. Never blocks; called by the watch thread. */
public interface WatchClient {
    /**
     * Whether it can take more. After returning false it must call {@link WatchStream#ready} later.
     */
    boolean isReady();

    void send(WatchStreamResponse response);

    /** Flow control: allows this many more requests on the stream. */
    void requestMore(int requests);
}
