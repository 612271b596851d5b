package turtlelab.node.grpc.admission;

import io.netty.buffer.ByteBufAllocator;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.listener.admission.OomReportingAllocator;
import turtlelab.node.listener.admission.RequestBudget;

/**
 * The limits and memory for incoming requests.
 *
 * @param maxMessageBytes the maximum message size; larger messages are rejected elsewhere
 * @param maxStreams calls that one connection may have open
 * @param buffers the allocator of socket buffers
 */
public record AdmissionConfig(RequestBudget budget, int maxMessageBytes, int maxStreams, ByteBufAllocator buffers) {
    private static final String OUT_OF_MEMORY =
            "out of direct memory; its limit grows with the heap, so increase TURTLED_HEAP";

    /**
     * Derives the configuration from the limits.
     *
     * @param fatal called when socket buffers run out
     */
    public static AdmissionConfig of(RequestLimits limits, FatalHandler fatal) {
        return new AdmissionConfig(
                new RequestBudget(limits.requestBytes(), limits.waitTimeout()),
                limits.maxMessageBytes(),
                limits.maxStreams() == 0 ? Integer.MAX_VALUE : limits.maxStreams(),
                OomReportingAllocator.pooled(failure -> fatal.failed(OUT_OF_MEMORY, failure)));
    }
}
