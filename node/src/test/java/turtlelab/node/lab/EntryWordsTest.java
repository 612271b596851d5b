package turtlelab.node.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.join.motion.Sight;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.replica.wire.CommandCodec;
import turtlelab.node.replica.wire.ProposalId;
import turtlelab.node.state.Command;
import turtlelab.node.state.kv.Operation;
import turtlelab.node.state.sum.Cut;

class EntryWordsTest {
    private static Sight.Line words(Command command) {
        var data = CommandCodec.encode(new ProposalId(new MemberId(1), 1), command);
        return EntryWords.of(new Entry(7, 2, EntryKind.COMMAND, data));
    }

    @Test
    void aWriteShowsTheBeginningOfItsKeyAndNotItsValue() {
        var put =
                new Operation.Put(
                        Bytes.utf8("k".repeat(200)), Bytes.utf8("v"), 0, false, false, false);
        assertThat(words(new Command.Write(put)))
                .isEqualTo(new Sight.Line(7, 2, "put", "k".repeat(80)));
        var txn = new Operation.Txn(List.of(), List.of(put), List.of());
        assertThat(words(new Command.Write(txn)))
                .isEqualTo(new Sight.Line(7, 2, "txn", "k".repeat(80)));
    }

    @Test
    void theEntryAtWhichMembersCompareTheirDataIsNoAlarm() {
        assertThat(words(Cut.HERE).kind()).isEqualTo("compare");
    }

    @Test
    void whatIsNoCommandIsUnknown() {
        var entry = new Entry(1, 1, EntryKind.COMMAND, Bytes.utf8("?"));
        assertThat(EntryWords.of(entry).kind()).isEqualTo("unknown");
    }
}
