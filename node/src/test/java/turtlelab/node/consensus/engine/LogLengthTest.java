package turtlelab.node.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.raft.RaftConfig;
import turtlelab.node.consensus.raft.RaftLimits;
import turtlelab.node.consensus.wal.Wal;
import turtlelab.node.consensus.wal.WalRules;
import turtlelab.node.sim.disk.SimulatedDisk;

/** Tests that the log on disk is bounded in bytes, however few entries it has. */
class LogLengthTest {
    private static final MemberId SELF = new MemberId(1);
    private static final int SEGMENT = 64 << 10;
    private static final int RETAINED = 100_000;
    private static final String LARGE = "x".repeat(20_000);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final ListMachine machine = new ListMachine();

    @Test
    void aFewLargeWritesAreCutFromTheLogOnceTheStateHasThem() throws IOException {
        try (var log = open()) {
            RaftBootstrap.write(log, RaftBootstrap.entries(List.of(new Peer(SELF, List.of("a"), false))));
        }
        write(100);
        assertThat(machine.commands()).hasSize(100);
        assertThat(disk.files()).hasSizeLessThanOrEqualTo(RETAINED / SEGMENT + 3);
    }

    @Test
    void aLongLogOfAnEarlierRunIsTruncatedAfterTheNextStart() throws IOException {
        try (var log = open()) {
            RaftBootstrap.write(log, RaftBootstrap.entries(List.of(new Peer(SELF, List.of("a"), false))));
            for (long i = 2; i < 100; i++) {
                var entry = new RaftEntry(i, 1, EntryKind.COMMAND, Bytes.utf8(LARGE));
                log.append(new HardState(1, MemberId.NONE, i - 1), List.of(entry));
            }
        }
        assertThat(disk.files()).hasSizeGreaterThan(20);
        write(1);
        assertThat(disk.files()).hasSizeLessThanOrEqualTo(RETAINED / SEGMENT + 3);
    }

    /** One run of the cluster's only member. */
    private void write(int commands) throws IOException {
        try (var log = open()) {
            var member = new Member(log);
            for (int i = 0; i < 50; i++) {
                member.handle(EngineEvent.TICK);
            }
            for (int i = 0; i < commands; i++) {
                member.handle(new EngineEvent.Propose(Bytes.utf8(LARGE), _ -> {}));
            }
        }
    }

    private Wal open() throws IOException {
        return new Wal(disk.open(), SEGMENT, RETAINED, WalRules.STRICT);
    }

    /** An engine whose work is done at once. */
    private final class Member {
        private final Deque<EngineEvent> events = new ArrayDeque<>();
        private final LogWorker logWork;
        private final ApplyWorker applyWork = new ApplyWorker(machine, machine.recovered());
        private final Deque<LogWorker.Task> log = new ArrayDeque<>();
        private final Deque<ApplyWorker.Task> apply = new ArrayDeque<>();
        private final EngineLoop engine;

        Member(Wal wal) throws IOException {
            logWork = new LogWorker(wal);
            var state = LogReplay.into(machine.recovered(), wal, applyWork::run);
            var ports = new EnginePorts(new NoTransport(), log::add, apply::add, _ -> {}, machine, new NoFailure());
            var usual = RaftLimits.DEFAULTS;
            var limits = new RaftLimits(
                    usual.appendBytes(),
                    usual.inFlightAppends(),
                    usual.inFlightBytes(),
                    usual.uncommittedBytes(),
                    usual.unappliedEntries(),
                    usual.retainedEntries(),
                    RETAINED,
                    usual.waitingReads());
            var config = EngineConfig.defaults(new RaftConfig(SELF, 10, 1, true, true, limits));
            engine = new EngineLoop(config, ports, new SplittableRandom(1), RaftRecovery.start(wal, state));
        }

        void handle(EngineEvent event) throws IOException {
            events.add(event);
            while (!events.isEmpty()) {
                engine.handle(events.remove());
                engine.flush();
                for (; !log.isEmpty(); log.remove()) {
                    logWork.run(List.of(log.element()), events::add);
                }
                for (; !apply.isEmpty(); apply.remove()) {
                    applyWork.run(List.of(apply.element()), events::add);
                }
            }
        }
    }

    /** A transport that does nothing, since there is no other member. */
    private static final class NoTransport implements RaftTransport {
        @Override
        public void send(MemberId to, RaftMessage message) {}

        @Override
        public void membershipChanged(Membership membership) {}
    }

    /** A handler for a run in which nothing may fail. */
    private static final class NoFailure implements FatalHandler {
        @Override
        public void failed(String what, Throwable cause) {
            throw new AssertionError(what, cause);
        }

        @Override
        public void removed() {
            throw new AssertionError("removed");
        }
    }
}
