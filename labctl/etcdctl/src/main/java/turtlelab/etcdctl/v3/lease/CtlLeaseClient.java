package turtlelab.etcdctl.v3.lease;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.util.ArrayList;
import java.util.List;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.client.UntypedCall;

/** A client for etcd's Lease service. */
record CtlLeaseClient(GrpcCluster cluster) {

    private static final UntypedCall LIST = new UntypedCall(LeaseGrpc.SERVICE_NAME, "LeaseLeases");

    /** The leases that the cluster listed. */
    record Listing(ResponseHeader header, List<Long> ids) {}

    LeaseGrantResponse grant(long ttlSeconds) throws GrpcCallException {
        var request = LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
        return cluster.write(channel -> LeaseGrpc.newBlockingStub(channel).leaseGrant(request));
    }

    LeaseRevokeResponse revoke(long id) throws GrpcCallException {
        var request = LeaseRevokeRequest.newBuilder().setID(id).build();
        return cluster.write(channel -> LeaseGrpc.newBlockingStub(channel).leaseRevoke(request));
    }

    LeaseTimeToLiveResponse timeToLive(long id, boolean keys) throws GrpcCallException {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(keys).build();
        return cluster.read(channel -> LeaseGrpc.newBlockingStub(channel).leaseTimeToLive(request));
    }

    /** Renews a lease once, on a stream of one request and one response. */
    LeaseKeepAliveResponse keepAlive(long id) throws GrpcCallException {
        var request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
        return cluster.read(channel -> first(channel, request));
    }

    private static LeaseKeepAliveResponse first(Channel channel, LeaseKeepAliveRequest request) {
        var responses =
                ClientCalls.blockingServerStreamingCall(
                        channel, LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT, request);
        if (!responses.hasNext()) {
            throw Status.UNAVAILABLE.withDescription("the stream ended").asRuntimeException();
        }
        return responses.next();
    }

    Listing list() throws GrpcCallException {
        var response = cluster.read(LIST::invoke);
        try {
            var ids = new ArrayList<Long>();
            for (var status : response.getField(2).getLengthDelimitedList()) {
                ids.add(UntypedCall.number(UnknownFieldSet.parseFrom(status), 1));
            }
            return new Listing(UntypedCall.header(response), List.copyOf(ids));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the cluster's list of leases cannot be read", e);
        }
    }
}
