package turtlelab.node.stress;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeRequest;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.TimeSource;

/** A load of clients that each overwrite one key repeatedly, on their own connection. */
public final class WritersLoad implements StressLoad {
    private static final int TIMEOUT_SECONDS = TestTimeouts.seconds(60);

    private final int count;
    private final ByteString padding;
    private final Map<Integer, Long> acknowledged = new ConcurrentHashMap<>();
    private final Refusals refusals = new Refusals();

    /** Creates this many writers with values of this size. */
    public WritersLoad(int count, int valueBytes) {
        this.count = count;
        this.padding = ByteString.copyFrom(new byte[valueBytes]);
    }

    @Override
    public void run(InetSocketAddress node, Duration time) throws InterruptedException {
        long deadline = TimeSource.SYSTEM.deadline(time);
        var writing = new CountDownLatch(count);
        var channels = new ArrayList<ManagedChannel>();
        for (int i = 0; i < count; i++) {
            var channel = NettyChannelBuilder.forAddress(node).usePlaintext().directExecutor();
            channels.add(channel.build());
            new Writer(i, KVGrpc.newFutureStub(channels.getLast()), deadline, writing).write(1);
        }
        if (!writing.await(time.toSeconds() + TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            refusals.add(writing.getCount() + " writers never had an answer");
        }
        channels.forEach(ManagedChannel::shutdownNow);
        for (var channel : channels) {
            channel.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    @Override
    public Refusals refusals() {
        return refusals;
    }

    @Override
    public List<String> missing(ManagedChannel node) {
        var missing = new ArrayList<String>();
        if (acknowledged.isEmpty()) {
            missing.add("any write: all were refused");
        }
        acknowledged.forEach((writer, number) -> {
            var range = RangeRequest.newBuilder().setKey(key(writer)).build();
            var answer = KVGrpc.newBlockingStub(node).range(range);
            if (answer.getKvsCount() == 0 || number(answer.getKvs(0).getValue()) < number) {
                missing.add("write " + number + " of writer " + writer);
            }
        });
        return missing;
    }

    private static long number(ByteString value) {
        return value.asReadOnlyByteBuffer().getLong();
    }

    private static ByteString key(int writer) {
        return ByteString.copyFromUtf8("writer-" + writer);
    }

    private ByteString value(long number) {
        return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, number))
                .concat(padding);
    }

    private final class Writer {
        private final int index;
        private final KVGrpc.KVFutureStub node;
        private final long deadline;
        private final CountDownLatch writing;

        Writer(int index, KVGrpc.KVFutureStub node, long deadline, CountDownLatch writing) {
            this.index = index;
            this.node = node;
            this.deadline = deadline;
            this.writing = writing;
        }

        void write(long number) {
            var put = PutRequest.newBuilder()
                    .setKey(key(index))
                    .setValue(value(number))
                    .build();
            Futures.addCallback(
                    node.put(put),
                    new FutureCallback<PutResponse>() {
                        @Override
                        public void onSuccess(PutResponse answer) {
                            acknowledged.put(index, number);
                            continueWith(number + 1);
                        }

                        @Override
                        public void onFailure(Throwable failure) {
                            refusals.add(failure);
                            continueWith(number + 1);
                        }
                    },
                    MoreExecutors.directExecutor());
        }

        private void continueWith(long next) {
            if (TimeSource.SYSTEM.isPast(deadline)) {
                writing.countDown();
            } else {
                write(next);
            }
        }
    }
}
