package turtlelab.node.storage.files;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;

/** An MVStore data type for byte arrays: a length, then the bytes; ordered unsigned. */
public final class ByteArrayType extends BasicDataType<byte[]> {
    public static final ByteArrayType TYPE = new ByteArrayType();

    private static final int ARRAY_HEADER = 24;

    @Override
    public int getMemory(byte[] array) {
        return ARRAY_HEADER + array.length;
    }

    /**
     * Sampling underestimates badly when a few values are a thousand times larger than the rest.
     */
    @Override
    public boolean isMemoryEstimationAllowed() {
        return false;
    }

    @Override
    public void write(WriteBuffer into, byte[] array) {
        into.putVarInt(array.length).put(array);
    }

    @Override
    public byte[] read(ByteBuffer from) {
        var array = new byte[DataUtils.readVarInt(from)];
        from.get(array);
        return array;
    }

    @Override
    public int compare(byte[] one, byte[] other) {
        return Arrays.compareUnsigned(one, other);
    }

    @Override
    public byte[][] createStorage(int size) {
        return new byte[size][];
    }
}
