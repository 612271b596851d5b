package turtlelab.etcdctl.v3.watch;

import turtlelab.api.WatchCreateRequest;
import turtlelab.api.WatchRequest;
import turtlelab.etcdctl.v3.CtlKeyRange;

/**
 * The options of a watch.
 *
 * @param revision the start revision; 0 for future events only
 * @param previous whether events include the previous key-value pair
 * @param progress whether to request periodic progress notifications
 */
record WatchOptions(CtlKeyRange range, long revision, boolean previous, boolean progress) {

    /** All changes of these keys after a revision. */
    static WatchOptions changes(CtlKeyRange range, long revision) {
        return new WatchOptions(range, revision + 1, false, false);
    }

    /** The same watch from another revision on. */
    WatchRequest from(long start) {
        var create = WatchCreateRequest.newBuilder()
                .setKey(range.from())
                .setRangeEnd(range.end())
                .setStartRevision(start)
                .setPrevKv(previous)
                .setProgressNotify(progress);
        return WatchRequest.newBuilder().setCreateRequest(create).build();
    }
}
