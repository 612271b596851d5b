package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.wal.LogStore.Recovered;
import turtlelab.node.sim.disk.SimulatedDisk;

/** Helpers shared by the WAL tests. */
final class WalFixtures {
    static final int SEGMENT = 2048;

    private WalFixtures() {}

    static RaftEntry entry(long index, long term) {
        return entry(index, term, 20);
    }

    static RaftEntry entry(long index, long term, int bytes) {
        var data = new byte[bytes];
        for (int i = 0; i < bytes; i++) {
            data[i] = (byte) (index * 31 + term * 7 + i + 1);
        }
        return new RaftEntry(index, term, EntryKind.COMMAND, Bytes.wrap(data));
    }

    static List<RaftEntry> entries(long from, long to, long term) {
        var entries = new ArrayList<RaftEntry>();
        for (long index = from; index <= to; index++) {
            entries.add(entry(index, term));
        }
        return entries;
    }

    static HardState state(long term, long commit) {
        return new HardState(term, new MemberId(7), commit);
    }

    static Wal open(SimulatedDisk disk) throws IOException {
        return new Wal(disk.open(), SEGMENT);
    }

    /** Returns what a restarted process recovers. */
    static Recovered reopen(SimulatedDisk disk) throws IOException {
        try (var wal = open(disk)) {
            return wal.recovered();
        }
    }

    /** Recovers all entries while keeping few of them in memory. */
    static List<RaftEntry> readInParts(SimulatedDisk disk, int newestBytes) throws IOException {
        try (var wal = new Wal(disk.open(), SEGMENT, newestBytes, WalRules.STRICT)) {
            var entries = new ArrayList<RaftEntry>();
            wal.replay(1, entries::add);
            entries.addAll(wal.recovered().entries());
            return entries;
        }
    }
}
