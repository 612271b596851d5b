package turtlelab.node.state.kv.index;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The key storage of a {@link KeyIndex}, or of two while one replaces the other. A short key is its original array; a long one is a {@link LongName} while off-heap memory lasts, which spares the garbage collector. They share no wrapper type, so a short key costs no extra object. <p>The apply thread writes and counts keys; any thread reads.
 */
final class Names {
    /**
 * The length from which off-heap storage is worth its handle object.
 */
    static final int LONG = 128;

    private static final int PIECE_BYTES = 256 * 1024;
    private static final int OF_ITS_OWN = PIECE_BYTES / 4;
    private static final int ARRAY_HEADER = 16;
    private static final int LONG_NAME = 24;
    private static final int WITHOUT_ASKING = 4096;

    private final NameRoom room;
    private @Nullable NamePiece open;
    private volatile long pieceBytes;
    private long liveBytes;
    private int withoutAsking;

    Names(NameRoom room) {
        this.room = room;
    }

    /** As {@link Arrays#compareUnsigned(byte[], byte[])}. */
    static int compare(Object name, byte[] other) {
        return name instanceof byte[] bytes
                ? Arrays.compareUnsigned(bytes, other)
                : ((LongName) name).compareTo(other);
    }

    /**
 * Read-only: a short key is the index's own array.
 */
    static byte[] bytes(Object name) {
        return name instanceof byte[] bytes ? bytes : ((LongName) name).bytes();
    }

    /**
 * An on-heap separator between a key and the previous one: the key, or the shortest sufficient prefix of a long one. So inner nodes pin no slab.
 */
    static byte[] separator(Object before, Object name) {
        return name instanceof byte[] bytes ? bytes : ((LongName) name).startBehind(bytes(before));
    }

    /**
 * The estimated heap size of a key.
 */
    static int heapBytes(Object name) {
        return name instanceof byte[] bytes ? ARRAY_HEADER + bytes.length : LONG_NAME;
    }

    /**
 * The stored form of a key. Takes ownership of the array.
 */
    Object keep(byte[] name) {
        if (name.length < LONG) {
            return name;
        }
        var kept = outside(name);
        return kept == null ? name : kept;
    }

    /**
 * As {@link #keep(byte[])}, for a second index.
 * @param known the key's stored form in the other index, if present
 */
    Object keep(byte[] name, @Nullable Object known) {
        if (name.length < LONG || known == null) {
            return keep(name);
        }
        if (known instanceof LongName outside) {
            liveBytes += outside.length();
            outside.piece().share(outside);
        }
        return known;
    }

    /**
 * Releases one index's reference to a key.
 */
    void forget(Object name) {
        if (name instanceof LongName outside) {
            liveBytes -= outside.length();
            outside.piece().forget(outside);
            giveUpIfEmpty(outside.piece());
        }
    }

    /**
 * The off-heap bytes that keys pin. Any thread.
 */
    long pieceBytes() {
        return pieceBytes;
    }

    /**
 * Whether repacking keys would free at least half of the memory.
 */
    boolean isLoose() {
        return pieceBytes > 2 * liveBytes + 2 * PIECE_BYTES;
    }

    /**
 * A copy of the key in another slab if its own is sparse; otherwise null.
 */
    @Nullable LongName moved(Object name) {
        return name instanceof LongName outside
                        && outside.piece() != open
                        && outside.piece().isSparse()
                ? outside(outside.bytes())
                : null;
    }

    private @Nullable LongName outside(byte[] name) {
        var piece = name.length > OF_ITS_OWN ? taken(name.length) : shared(name.length);
        if (piece == null) {
            return null;
        }
        liveBytes += name.length;
        return piece.add(name);
    }

    private @Nullable NamePiece shared(int bytes) {
        var current = open;
        if (current != null && current.hasRoom(bytes)) {
            return current;
        }
        var next = taken(PIECE_BYTES);
        if (next != null) {
            open = next;
            if (current != null) {
                giveUpIfEmpty(current);
            }
        }
        return next;
    }

    /**
 * A failed allocation is slow, so it is not retried for every key.
 */
    private @Nullable NamePiece taken(int bytes) {
        if (withoutAsking > 0) {
            withoutAsking--;
            return null;
        }
        var memory = room.take(bytes);
        if (memory == null) {
            withoutAsking = WITHOUT_ASKING;
            return null;
        }
        count(bytes);
        return new NamePiece(memory);
    }

    private void giveUpIfEmpty(NamePiece piece) {
        if (piece != open && piece.isEmpty()) {
            count(-piece.size());
            withoutAsking = 0;
        }
    }

    /** Written by the apply thread alone. */
    private void count(int more) {
        var before = pieceBytes;
        pieceBytes = before + more;
    }
}
