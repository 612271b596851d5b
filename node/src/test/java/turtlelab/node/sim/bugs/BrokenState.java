package turtlelab.node.sim.bugs;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.consensus.engine.ApplyWorker;
import turtlelab.node.consensus.engine.EngineEvent;
import turtlelab.node.consensus.raft.RaftRules;
import turtlelab.node.consensus.wal.WalRules;
import turtlelab.node.sim.NodeBugs;
import turtlelab.node.sim.state.RegisterSnapshot;
import turtlelab.node.sim.state.SimulatedState.StateDisk;

/** Variants of a node whose disks or apply thread are broken in one place each. */
final class BrokenState {
    private BrokenState() {}

    /** The index is durable one entry late: the last one is applied once more. */
    static NodeBugs appliesTwice() {
        return NodeBugs.NONE.stateDisk(image -> new StateDisk(image) {
            @Override
            public RegisterSnapshot found() {
                var whole = super.found();
                var index = whole.position().index();
                return index == 0
                        ? whole
                        : whole.at(new LogPosition(index - 1, whole.position().term()));
            }
        });
    }

    /** Each commit writes the new index with the data of the commit before. */
    static NodeBugs indexAheadOfData() {
        return NodeBugs.NONE.stateDisk(image -> new TwoCommits(image) {
            @Override
            RegisterSnapshot mixed(RegisterSnapshot before, RegisterSnapshot now) {
                return before.at(now.position()).with(now.membership());
            }
        });
    }

    /** Each commit writes the new data with the index of the commit before. */
    static NodeBugs dataAheadOfIndex() {
        return NodeBugs.NONE.stateDisk(image -> new TwoCommits(image) {
            @Override
            RegisterSnapshot mixed(RegisterSnapshot before, RegisterSnapshot now) {
                return now.at(before.position()).with(before.membership());
            }
        });
    }

    static NodeBugs acceptsTornRecord() {
        return NodeBugs.NONE.wal(new WalRules() {
            @Override
            public boolean accepts(boolean checksumRight) {
                return true;
            }
        });
    }

    static NodeBugs truncatesAtCorruption() {
        return NodeBugs.NONE.wal(new WalRules() {
            @Override
            public boolean rejects(String damage) {
                return false;
            }
        });
    }

    /** Neither the core nor the apply thread compares a snapshot with what is there. */
    static NodeBugs takesOlderSnapshot() {
        return NodeBugs.NONE
                .raft(new RaftRules() {
                    @Override
                    public boolean wantsSnapshot(RaftSnapshotMeta mark, long commit) {
                        return true;
                    }
                })
                .applying(InstallsAnything::new);
    }

    /** Remembers the commit before the last. */
    private abstract static class TwoCommits extends StateDisk {
        private RegisterSnapshot before;

        TwoCommits(RegisterSnapshot image) {
            super(image);
            before = image;
        }

        abstract RegisterSnapshot mixed(RegisterSnapshot before, RegisterSnapshot now);

        @Override
        public void commit(RegisterSnapshot next) {
            before = super.found();
            super.commit(next);
        }

        @Override
        public RegisterSnapshot found() {
            return mixed(before, super.found());
        }
    }

    /** An applier that installs a snapshot without checking it. */
    private record InstallsAnything(ApplyWorker work) implements NodeBugs.ApplyStep {
        InstallsAnything(StateMachine machine, StateMachine.AppliedState start) {
            this(new ApplyWorker(machine, start));
        }

        @Override
        public void run(List<ApplyWorker.Task> tasks, Consumer<EngineEvent> done) {
            for (var task : tasks) {
                if (task instanceof ApplyWorker.Task.Install install) {
                    try {
                        install.writer().install();
                    } catch (IOException e) {
                        throw new IllegalStateException(e);
                    }
                }
            }
            work.run(tasks, done);
        }
    }
}
