package turtlelab.node.grpc;

import com.google.common.collect.Iterators;
import com.google.protobuf.CodedOutputStream;
import java.util.Iterator;
import java.util.concurrent.atomic.LongAdder;
import turtlelab.api.KeyValue;
import turtlelab.api.RangeResponse;
import turtlelab.node.base.concurrent.TimeSlice;
import turtlelab.node.state.mvcc.RangeScan;

/**
 * The keys of a large range, read from disk in parts. Protobuf merges concatenated messages, so the
 * parts and the keyless response together encode the whole response. Iterating blocks.
 */
public record RangeParts(RangeScan.Open scan) implements Iterable<RangeResponse> {
    /** A larger range is sent in parts, and keeps this much reserved for the part in flight. */
    static final int MAX_WHOLE_BYTES = 4 << 20;

    private static final int PART_BYTES = 256 << 10;

    /** The objects of a key and of its message take this much, however short the key is. */
    static final int MIN_KEY_BYTES = 256;

    @Override
    public Iterator<RangeResponse> iterator() {
        return split(Iterators.transform(scan.iterator(), ResponseMapper::keyValue));
    }

    /** Groups keys into parts that take about the same memory. */
    static Iterator<RangeResponse> split(Iterator<KeyValue> keys) {
        return new Iterator<>() {

            @Override
            public boolean hasNext() {
                return keys.hasNext();
            }

            @Override
            public RangeResponse next() {
                var part = RangeResponse.newBuilder();
                for (long bytes = 0; bytes < PART_BYTES && hasNext(); ) {
                    var kv = keys.next();
                    part.addKvs(kv);
                    bytes += Math.max(MIN_KEY_BYTES, kv.getSerializedSize());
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
