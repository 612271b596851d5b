package turtlelab.node.app.compiler;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * Flags of the running HotSpot, found by the tables that it exports for debuggers. No API changes
 * those of its compilers after the start.
 */
@SuppressWarnings("restricted") // the launchers enable native access
final class JavaFlags {
    /** Others may keep a flag in fewer bytes, so they are left alone. */
    private static final int KNOWN_JAVA = 25;

    private static final String FLAG = "JVMFlag";

    private final MemorySegment memory = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);
    private final SymbolLookup hotspot;

    /** Where a flag of the type {@code intx} is kept. */
    record Flag(MemorySegment place) {
        long get() {
            return place.get(JAVA_LONG, 0);
        }

        void set(long value) {
            place.set(JAVA_LONG, 0, value);
        }
    }

    private JavaFlags(SymbolLookup hotspot) {
        this.hotspot = hotspot;
    }

    /** The flags of these names, all of the type {@code intx}; none where one is not found. */
    static List<Flag> named(List<String> names) {
        if (Runtime.version().feature() != KNOWN_JAVA || ADDRESS.byteSize() != Long.BYTES) {
            return List.of();
        }
        try {
            var library = System.mapLibraryName("jvm"); // by its name: the one that is loaded
            return new JavaFlags(SymbolLookup.libraryLookup(library, Arena.global())).find(names);
        } catch (IllegalArgumentException | IllegalCallerException | NoSuchElementException _) {
            return List.of();
        }
    }

    private List<Flag> find(List<String> names) {
        long first = word(word(field("flags") + exported("gHotSpotVMStructEntryAddressOffset")));
        long offset = exported("gHotSpotVMStructEntryOffsetOffset");
        long name = word(field("_name") + offset);
        long value = word(field("_addr") + offset);
        long type =
                row(
                        exported("gHotSpotVMTypes"),
                        exported("gHotSpotVMTypeEntryArrayStride"),
                        exported("gHotSpotVMTypeEntryTypeNameOffset"),
                        FLAG);
        long stride = word(type + exported("gHotSpotVMTypeEntrySizeOffset"));
        return names.stream()
                .map(it -> word(row(first, stride, name, it) + value))
                .map(it -> new Flag(memory.asSlice(it, Long.BYTES)))
                .toList();
    }

    /** The row that describes a field of the structure of flags. */
    private long field(String name) {
        long stride = exported("gHotSpotVMStructEntryArrayStride");
        long type = exported("gHotSpotVMStructEntryTypeNameOffset");
        long field = exported("gHotSpotVMStructEntryFieldNameOffset");
        long row = row(exported("gHotSpotVMStructs"), stride, type, FLAG);
        while (!says(word(row + field), name)) {
            row = row(row + stride, stride, type, FLAG);
        }
        return row;
    }

    /** The first row from here on with this name in a column; a table ends with one without. */
    private long row(long from, long stride, long column, String name) {
        for (long row = from; word(row + column) != 0; row += stride) {
            if (says(word(row + column), name)) {
                return row;
            }
        }
        throw new NoSuchElementException(name);
    }

    private boolean says(long text, String name) {
        for (int i = 0; i < name.length(); i++) {
            if (memory.get(JAVA_BYTE, text + i) != name.charAt(i)) {
                return false;
            }
        }
        return memory.get(JAVA_BYTE, text + name.length()) == 0;
    }

    private long exported(String symbol) {
        return word(hotspot.findOrThrow(symbol).address());
    }

    private long word(long address) {
        return memory.get(JAVA_LONG, address);
    }
}
