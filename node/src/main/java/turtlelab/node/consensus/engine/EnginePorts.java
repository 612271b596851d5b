package turtlelab.node.consensus.engine;

import java.util.function.Consumer;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.StateMachine;

/**
 * The outputs of the engine loop. The three kinds of task run elsewhere, each kind in order: on a
 * thread in production, by the scheduler in the simulator. {@link LogWorker}, {@link ApplyWorker}
 * and {@link SnapshotWorker} execute them, and their events return to {@link EngineLoop#handle}.
 *
 * @param machine notified of role changes only
 */
public record EnginePorts(
        RaftTransport transport,
        Consumer<LogWorker.Task> log,
        Consumer<ApplyWorker.Task> apply,
        Consumer<SnapshotWorker.Task> snapshots,
        StateMachine machine,
        FatalHandler fatal) {}
