package turtlelab.node.labcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.replica.codec.CommandCodec;
import turtlelab.node.replica.codec.ProposalId;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.corruption.HashCheckpoint;
import turtlelab.node.state.mvcc.Operation;

class EntrySummaryTest {
    private static RaftStatusReport.LogLine summary(Command command) {
        var data = CommandCodec.encode(new ProposalId(new MemberId(1), 1), command);
        return EntrySummary.of(new RaftEntry(7, 2, EntryKind.COMMAND, data));
    }

    @Test
    void aWriteShowsTheBeginningOfItsKeyAndOfItsValue() {
        var put = new Operation.Put(Bytes.utf8("k".repeat(200)), Bytes.utf8("v".repeat(200)), 0, false, false, false);
        assertThat(summary(new Command.Write(put)))
                .isEqualTo(new RaftStatusReport.LogLine(7, 2, "put", "k".repeat(80), "v".repeat(80)));
        var txn = new Operation.Txn(List.of(), List.of(put), List.of());
        assertThat(summary(new Command.Write(txn)))
                .isEqualTo(new RaftStatusReport.LogLine(7, 2, "txn", "k".repeat(80), ""));
    }

    @Test
    void theValueOfAnAuthenticatedUserIsNotShown() {
        var put = new Operation.Put(Bytes.utf8("k"), Bytes.utf8("secret"), 0, false, false, false);
        var ann = new AuthInfo(AuthInfo.Method.JWT, "ann", 7);

        assertThat(summary(new Command.Authenticated(ann, new Command.Write(put))))
                .isEqualTo(new RaftStatusReport.LogLine(7, 2, "put", "k", ""));
    }

    @Test
    void aHashCheckpointIsNotShownAsAnAlarm() {
        assertThat(summary(HashCheckpoint.MARKER).kind()).isEqualTo("compare");
    }

    @Test
    void aMalformedCommandIsUnknown() {
        var entry = new RaftEntry(1, 1, EntryKind.COMMAND, Bytes.utf8("?"));
        assertThat(EntrySummary.of(entry).kind()).isEqualTo("unknown");
    }
}
