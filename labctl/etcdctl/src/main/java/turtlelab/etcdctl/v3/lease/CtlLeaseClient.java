package turtlelab.etcdctl.v3.lease;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.util.List;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseGrantResponse;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.LeaseKeepAliveRequest;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.api.LeaseLeasesRequest;
import turtlelab.api.LeaseRevokeRequest;
import turtlelab.api.LeaseRevokeResponse;
import turtlelab.api.LeaseStatus;
import turtlelab.api.LeaseTimeToLiveRequest;
import turtlelab.api.LeaseTimeToLiveResponse;
import turtlelab.api.ResponseHeader;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;

/** A client for etcd's Lease service. */
record CtlLeaseClient(GrpcCluster cluster) {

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
        var request =
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(keys).build();
        return cluster.read(channel -> LeaseGrpc.newBlockingStub(channel).leaseTimeToLive(request));
    }

    /** Renews a lease once, on a stream of one request and one response. */
    LeaseKeepAliveResponse keepAlive(long id) throws GrpcCallException {
        var request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
        return cluster.read(channel -> first(channel, request));
    }

    private static LeaseKeepAliveResponse first(Channel channel, LeaseKeepAliveRequest request) {
        var responses = ClientCalls.blockingServerStreamingCall(
                channel, LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT, request);
        if (!responses.hasNext()) {
            throw Status.UNAVAILABLE.withDescription("the stream ended").asRuntimeException();
        }
        return responses.next();
    }

    Listing list() throws GrpcCallException {
        var request = LeaseLeasesRequest.getDefaultInstance();
        var response = cluster.read(it -> LeaseGrpc.newBlockingStub(it).leaseLeases(request));
        return new Listing(
                response.getHeader(),
                response.getLeasesList().stream().map(LeaseStatus::getID).toList());
    }
}
