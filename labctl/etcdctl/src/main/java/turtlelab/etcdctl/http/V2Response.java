package turtlelab.etcdctl.http;

/** An HTTP response, complete or still streaming. */
public sealed interface V2Response permits V2StreamingReply, V2Reply {

    /** The HTTP status. */
    int status();

    /** The v2 store's index in the response; 0 if absent. */
    long index();

    /** Whether the status is 5xx, so that another member may do better. */
    default boolean isServerFailure() {
        return status() / 100 == 5;
    }
}
