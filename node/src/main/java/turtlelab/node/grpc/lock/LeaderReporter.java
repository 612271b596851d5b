package turtlelab.node.grpc.lock;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import turtlelab.api.LeaderResponse;
import turtlelab.node.base.Bytes;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.ResponseMapper;
import turtlelab.node.grpc.stream.PieceLoader;
import turtlelab.node.grpc.stream.StoredField;
import turtlelab.node.grpc.stream.StoredResponseSender;
import turtlelab.node.lease.concurrency.LockQueues;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.PinnedVersions;

/** The sender of an Observe call's responses. It keeps no key or value in memory while it waits. */
final class LeaderReporter implements LockQueues.Listener {
    private final LockQueues queues;
    private final Bytes name;
    private final ResponseHeaders headers;
    private final BlockingCall.Client<LeaderResponse> client;
    private final PieceLoader loader;
    private final KvView kv;
    private @Nullable Version reported;

    /** The identity of a leader's key and value. One transaction can write several candidates, hence the hash. */
    private record Version(long modRevision, HashCode keyHash) {}

    LeaderReporter(
            KvView kv,
            LockQueues queues,
            Bytes name,
            ResponseHeaders headers,
            BlockingCall.Client<LeaderResponse> client,
            PieceLoader loader) {
        this.kv = kv;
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
                sendFromStore(unsent.get());
            }
        } catch (ClosedChannelException _) {
            throw new InterruptedException("the call has ended");
        }
    }

    private void sendFromStore(StoredLeader leader) throws ClosedChannelException {
        try (var _ = leader.versions) {
            new StoredResponseSender(client.sink(), client.reader(), loader, leader)
                    .send(leader.envelope, leader.bytes);
        }
    }

    /** Sends the leader if it has changed. If the send buffer has no room, pins and returns it instead. */
    private Optional<StoredLeader> sendFromMemory() {
        var lookup = queues.first(name);
        if (lookup.found().isEmpty()) {
            return Optional.empty();
        }
        var leader = lookup.found().get();
        var version = new Version(
                leader.modRevision(),
                Hashing.murmur3_128().hashBytes(leader.key().raw()));
        if (version.equals(reported)) {
            return Optional.empty();
        }
        reported = version;
        var response = LeaderResponse.newBuilder()
                .setHeader(headers.at(lookup.revision()))
                .setKv(ResponseMapper.keyValue(leader))
                .build();
        if (!client.sink().buffer().hasRoomFor(response.getSerializedSize())) {
            var versions = kv.pin();
            var position = kv.positionAt(leader.key(), lookup.revision());
            if (position.isPresent()) {
                var envelope = response.toBuilder().clearKv().build();
                int bytes = response.getSerializedSize() - envelope.getSerializedSize();
                return Optional.of(new StoredLeader(envelope, bytes, versions, position.getAsLong()));
            }
            versions.close(); // A compaction has come just after the read, so this copy may be the only one.
        }
        client.sink().send(response);
        return Optional.empty();
    }

    /** The leader's key, as one piece. */
    private record StoredLeader(LeaderResponse envelope, int bytes, PinnedVersions versions, long position)
            implements StoredField {
        @Override
        public FieldDescriptor descriptor() {
            return LeaderResponse.getDescriptor().findFieldByNumber(LeaderResponse.KV_FIELD_NUMBER);
        }

        @Override
        public List<? extends Message> read(int piece) {
            return List.of(ResponseMapper.keyValue(versions.load(position)));
        }

        @Override
        public boolean holdsResources() {
            return versions.holdsSpace();
        }
    }
}
