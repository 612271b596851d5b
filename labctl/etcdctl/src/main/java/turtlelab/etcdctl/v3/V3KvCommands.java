package turtlelab.etcdctl.v3;

import io.grpc.Channel;
import turtlelab.api.KVGrpc;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.api.TxnRequest;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.display.FieldsDisplay;
import turtlelab.etcdctl.display.SimpleDisplay;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;

/** {@code put}, {@code get}, {@code del} and {@code txn}. */
final class V3KvCommands {

    private final GrpcCluster cluster;
    private final StdStreams streams;

    V3KvCommands(GrpcCluster cluster, StdStreams streams) {
        this.cluster = cluster;
        this.streams = streams;
    }

    void put(ParsedFlags flags, Display display) throws GrpcCallException {
        var request = CtlKvRequests.put(flags, streams.in());
        display.put(cluster.write(channel -> KVGrpc.newBlockingStub(channel).put(request)));
    }

    RangeResponse get(ParsedFlags flags, Display display) throws GrpcCallException {
        var request = CtlKvRequests.get(flags);
        var response = cluster.read(it -> flags.isOn("stream")
                ? readInParts(it, request)
                : KVGrpc.newBlockingStub(it).range(request));
        if (flags.isOn("count-only") && !(display instanceof FieldsDisplay)) {
            throw CtlErrors.badArguments("--count-only is only for `--write-out=fields`");
        }
        if (flags.isOn("print-value-only") && !(display instanceof SimpleDisplay)) {
            throw new CtlException(CtlErrors.BAD_ARGUMENTS, "Error: print-value-only is only for `--write-out=simple`");
        }
        display.get(response);
        return response;
    }

    private static RangeResponse readInParts(Channel channel, RangeRequest request) {
        var whole = RangeResponse.newBuilder();
        KVGrpc.newBlockingStub(channel)
                .rangeStream(request)
                .forEachRemaining(it -> whole.mergeFrom(it.getRangeResponse()));
        return whole.build();
    }

    void delete(ParsedFlags flags, Display display) throws GrpcCallException {
        var request = CtlKvRequests.delete(flags);
        display.delete(cluster.write(channel -> KVGrpc.newBlockingStub(channel).deleteRange(request)));
    }

    void txn(ParsedFlags flags, Display display) throws GrpcCallException {
        if (!flags.args().isEmpty()) {
            throw CtlErrors.badArguments("txn command does not accept argument");
        }
        TxnRequest request = new TxnScript(streams, flags.isOn("interactive")).read();
        display.txn(cluster.write(channel -> KVGrpc.newBlockingStub(channel).txn(request)));
    }
}
