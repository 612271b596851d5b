package turtlelab.node.replica;

import turtlelab.node.replica.upkeep.Inside;
import turtlelab.node.state.State;
import turtlelab.node.storage.ImageReader;
import turtlelab.node.storage.Storage;

/**
 * An adapter that gives maintenance tasks access to a replica's internals.
 */
record Room(LocalReplica replica, StateKeeper keeper, CurrentState current, Leadership leadership)
        implements Inside {
    @Override
    public State state() {
        return current.get();
    }

    @Override
    public Storage storage() {
        return keeper.storage();
    }

    @Override
    public boolean betweenBatches(Runnable errand) {
        return leadership.betweenBatches(errand);
    }

    @Override
    public void publish() {
        replica.endOfBatch();
    }

    @Override
    public void commit() {
        replica.commit();
    }

    @Override
    public void shrink() {
        replica.shrink();
    }

    @Override
    public ImageReader image() {
        return replica.image();
    }

    @Override
    public void sync() {
        keeper.syncNow();
    }
}
