package turtlelab.node.consensus.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.RaftSnapshotReader;
import turtlelab.node.consensus.RaftSnapshotWriter;
import turtlelab.node.consensus.StateMachine;

/** The snapshot thread's logic: reads and writes chunks, and closes finished transfers. */
public final class SnapshotWorker {
    private final StateMachine machine;
    private final int chunkBytes;

    public SnapshotWorker(StateMachine machine, int chunkBytes) {
        this.machine = machine;
        this.chunkBytes = chunkBytes;
    }

    /** A task for the snapshot thread. */
    public sealed interface Task {
        long transfer();

        /**
         * @param bytes the maximum size of the chunk
         */
        record Read(long transfer, RaftSnapshotReader reader, int bytes) implements Task {}

        record Open(long transfer, RaftSnapshotMeta metadata) implements Task {}

        /**
         * @param size of the snapshot after this chunk
         */
        record Write(long transfer, RaftSnapshotWriter writer, Bytes data, long size, boolean last) implements Task {}

        record CloseReader(long transfer, RaftSnapshotReader reader) implements Task {}

        record CloseWriter(long transfer, RaftSnapshotWriter writer) implements Task {}
    }

    public void run(List<Task> tasks, Consumer<EngineEvent> done) {
        for (var task : tasks) {
            try {
                run(task, done);
            } catch (IOException e) {
                done.accept(new EngineEvent.TransferFailed(task.transfer(), reason(e)));
            }
        }
    }

    /** The root cause's message, without those of the wrapping exceptions. */
    static String reason(IOException failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }

    private void run(Task task, Consumer<EngineEvent> done) throws IOException {
        switch (task) {
            case Task.Read read -> done.accept(read(read));
            case Task.Open(var transfer, var metadata) ->
                done.accept(new EngineEvent.Opened(transfer, machine.receive(metadata)));
            case Task.Write write -> {
                write.writer().write(write.data().asByteBuffer());
                if (write.last()) {
                    write.writer().seal();
                }
                done.accept(new EngineEvent.ChunkWritten(write.transfer(), write.size(), write.last()));
            }
            case Task.CloseReader(var _, var reader) -> reader.close();
            case Task.CloseWriter(var _, var writer) -> writer.close();
        }
    }

    private EngineEvent read(Task.Read task) throws IOException {
        var buffer = ByteBuffer.allocate(Math.min(task.bytes(), chunkBytes));
        int read = 0;
        while (buffer.hasRemaining() && read >= 0) {
            read = task.reader().read(buffer);
        }
        buffer.flip();
        var data = new byte[buffer.remaining()];
        buffer.get(data);
        return new EngineEvent.ChunkRead(task.transfer(), Bytes.wrap(data), read < 0);
    }
}
