package turtlelab.node.replica.codec;

import java.util.Optional;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;

/**
 * The id of a proposal: the proposing member and a sequence number that it never reuses, even after
 * a restart.
 */
public record ProposalId(MemberId origin, long sequence) {
    /** As the context of a membership change. */
    public Bytes encoded() {
        return new FieldWriter(2 * Long.BYTES)
                .fixed(origin.value())
                .fixed(sequence)
                .finish();
    }

    /**
     * Reads the context of a membership change; empty if it was not proposed through a replica, as
     * at bootstrap.
     */
    public static Optional<ProposalId> ofContext(Bytes encoded) {
        try {
            var in = new FieldReader(encoded);
            var id = read(in);
            in.end();
            return Optional.of(id);
        } catch (MalformedCommandException _) {
            return Optional.empty();
        }
    }

    static ProposalId read(FieldReader in) throws MalformedCommandException {
        return new ProposalId(new MemberId(in.fixed()), in.fixed());
    }
}
