package turtlelab.node.grpc.lock;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.nio.channels.ClosedChannelException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import turtlelab.api.LeaderResponse;
import turtlelab.node.base.Bytes;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.ResponseMapper;
import turtlelab.node.grpc.stream.PieceLoader;
import turtlelab.node.grpc.stream.StoredField;
import turtlelab.node.grpc.stream.StoredResponseSender;
import turtlelab.node.lease.concurrency.LockQueues;

/** The sender of an Observe call's responses. It keeps no key or value in memory while it waits. */
final class LeaderReporter implements LockQueues.Listener {
    private final LockQueues queues;
    private final Bytes name;
    private final ResponseHeaders headers;
    private final BlockingCall.Client<LeaderResponse> client;
    private final PieceLoader loader;
    private @Nullable Version reported;

    /** The identity of a leader's key and value. One transaction can write several candidates, hence the hash. */
    private record Version(long modRevision, HashCode keyHash) {}

    LeaderReporter(
            LockQueues queues,
            Bytes name,
            ResponseHeaders headers,
            BlockingCall.Client<LeaderResponse> client,
            PieceLoader loader) {
        this.queues = queues;
        this.name = name;
        this.headers = headers;
        this.client = client;
        this.loader = loader;
    }

    @Override
    public void checkHead() throws InterruptedException {
        try {
            client.reader().await(client.sink()::isReady);
            var unsent = loader.readInTurn(this::sendFromMemory, client.reader());
            if (unsent.isPresent()) {
                long revision = unsent.getAsLong();
                var leader = new StoredLeader(queues, name);
                var envelope = LeaderResponse.newBuilder()
                        .setHeader(headers.at(revision))
                        .build();
                new StoredResponseSender(client.sink(), client.reader(), loader, leader)
                        .send(envelope, loader.measureRest(leader, revision, client.reader()));
            }
        } catch (ClosedChannelException _) {
            throw new InterruptedException("the call has ended");
        }
    }

    /** Sends the leader if it has changed. If the send buffer has no room, returns the revision of the read instead. */
    private OptionalLong sendFromMemory() {
        var lookup = queues.first(name);
        if (lookup.found().isEmpty()) {
            return OptionalLong.empty();
        }
        var leader = lookup.found().get();
        var version = new Version(
                leader.modRevision(),
                Hashing.murmur3_128().hashBytes(leader.key().raw()));
        if (version.equals(reported)) {
            return OptionalLong.empty();
        }
        reported = version;
        var response = LeaderResponse.newBuilder()
                .setHeader(headers.at(lookup.revision()))
                .setKv(ResponseMapper.keyValue(leader))
                .build();
        if (!client.sink().buffer().hasRoomFor(response.getSerializedSize())) {
            return OptionalLong.of(lookup.revision());
        }
        client.sink().send(response);
        return OptionalLong.empty();
    }

    /** The leader's key, as one piece whose position is a revision. */
    private record StoredLeader(LockQueues queues, Bytes name) implements StoredField {
        @Override
        public FieldDescriptor descriptor() {
            return LeaderResponse.getDescriptor().findFieldByNumber(LeaderResponse.KV_FIELD_NUMBER);
        }

        @Override
        public Piece read(long revision) {
            return new Piece(
                    queues.firstAt(name, revision).found().map(ResponseMapper::keyValue).stream()
                            .toList(),
                    END);
        }
    }
}
