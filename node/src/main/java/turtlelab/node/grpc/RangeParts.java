package turtlelab.node.grpc;

import com.google.protobuf.CodedOutputStream;
import java.util.Iterator;
import java.util.concurrent.atomic.LongAdder;
import turtlelab.api.RangeResponse;
import turtlelab.node.base.concurrent.TimeSlice;
import turtlelab.node.state.mvcc.KeyValue;
import turtlelab.node.state.mvcc.RangeScan;

/**
 * The keys of a large range, read from disk in parts. Protobuf merges concatenated messages, so the
 * parts and the keyless response together encode the whole response. Iterating blocks.
 */
public record RangeParts(RangeScan.Open scan) implements Iterable<RangeResponse> {
    /** A larger range is sent in parts, and keeps this much reserved for the part in flight. */
    static final int MAX_WHOLE_BYTES = 4 << 20;

    private static final int PART_BYTES = 256 << 10;

    @Override
    public Iterator<RangeResponse> iterator() {
        return new Iterator<>() {
            private final Iterator<KeyValue> keys = scan.iterator();

            @Override
            public boolean hasNext() {
                return keys.hasNext();
            }

            @Override
            public RangeResponse next() {
                var part = RangeResponse.newBuilder();
                for (long bytes = 0; bytes < PART_BYTES && hasNext(); ) {
                    var kv = ResponseMapper.keyValue(keys.next());
                    part.addKvs(kv);
                    bytes += kv.getSerializedSize();
                }
                return part.build();
            }
        };
    }

    /** The encoded size of all parts; reads them once. */
    public long serializedSize() {
        var size = new LongAdder();
        var slice = new TimeSlice();
        scan.forEachUnordered(it -> {
            size.add(CodedOutputStream.computeMessageSize(RangeResponse.KVS_FIELD_NUMBER, ResponseMapper.keyValue(it)));
            slice.pauseIfExpired();
        });
        return size.sum();
    }
}
