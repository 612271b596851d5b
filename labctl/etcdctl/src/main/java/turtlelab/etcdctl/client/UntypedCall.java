package turtlelab.etcdctl.client;

import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;

/** An argument-less RPC that jetcd's stubs lack; its response is read by field number. */
public record UntypedCall(String service, String name) {

    public UnknownFieldSet invoke(Channel channel) {
        var nothing = ProtoUtils.marshaller(Empty.getDefaultInstance());
        var method =
                MethodDescriptor.newBuilder(nothing, nothing)
                        .setType(MethodDescriptor.MethodType.UNARY)
                        .setFullMethodName(service + "/" + name)
                        .build();
        return ClientCalls.blockingUnaryCall(
                        channel, method, CallOptions.DEFAULT, Empty.getDefaultInstance())
                .getUnknownFields();
    }

    /** Returns the header, the first field of every response. */
    public static ResponseHeader header(UnknownFieldSet response) {
        var given = response.getField(1).getLengthDelimitedList();
        try {
            return given.isEmpty()
                    ? ResponseHeader.getDefaultInstance()
                    : ResponseHeader.parseFrom(given.getLast());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the cluster's response has a malformed header", e);
        }
    }

    /** Returns an integer or boolean field; zeros are not sent. */
    public static long number(UnknownFieldSet message, int field) {
        var given = message.getField(field).getVarintList();
        return given.isEmpty() ? 0 : given.getLast();
    }
}
