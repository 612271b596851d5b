package turtlelab.node.consensus.raft;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Message;
import turtlelab.node.consensus.Refusal;
import turtlelab.node.consensus.Role;
import turtlelab.node.consensus.raft.Behaviour.Transitions;
import turtlelab.node.consensus.raft.tally.Quorum;

/**
 * The candidate role: a pre-vote (thesis 9.6), then the election (3.4). Vote requests are sent, and this node's own vote counts, only once that vote is on disk.
 */
final class Candidate implements Behaviour {
    private final Core core;
    private final Transitions transitions;
    private final boolean pre;
    private final boolean transfer;
    private final Set<MemberId> granted = new HashSet<>();
    private final Set<MemberId> refused = new HashSet<>();
    private @Nullable Candidate earlier;
    private boolean begun;
    private Rank rank = Rank.ALONE;

    /**
 * This node's rank among the known candidates of this term.
 */
    private enum Rank {
        ALONE,
        FIRST,
        BEHIND
    }

    private Candidate(Core core, Transitions transitions, boolean pre, boolean transfer) {
        this.core = core;
        this.transitions = transitions;
        this.pre = pre;
        this.transfer = transfer;
    }

    /**
 * 
 * @param before the previous role: a candidate's late votes still count within the same term
 */
    static Candidate asking(Core core, Transitions transitions, Behaviour before) {
        var asking = new Candidate(core, transitions, true, false);
        if (before instanceof Candidate candidate) {
            asking.earlier = candidate.pre ? candidate.earlier : candidate;
        }
        return asking;
    }

    static Candidate standing(Core core, Transitions transitions, boolean transfer) {
        return new Candidate(core, transitions, false, transfer);
    }

    /**
 * Sends the vote requests. A single voter wins as soon as its own vote counts.
 */
    void begin() {
        for (var voter : core.voters()) {
            if (!voter.equals(core.self())) {
                core.out.send(request(voter));
            }
        }
        if (pre) {
            begun = true;
            answered(core.self(), true);
        } else {
            persisted();
        }
    }

    @Override
    public Role role() {
        return pre ? Role.PRE_CANDIDATE : Role.CANDIDATE;
    }

    @Override
    public void tick() {
        if (begun && core.timer.tick()) {
            transitions.campaign(false);
        }
    }

    @Override
    public void persisted() {
        if (!begun && core.rules.ownVoteCounts(core.voteIsOnDisk())) {
            begun = true;
            core.timer.reset();
            answered(core.self(), true);
        }
    }

    @Override
    public void received(Message message) {
        if (message instanceof Message.PreVoteAnswer answer && pre) {
            answered(answer.from(), answer.granted());
        } else if (message instanceof Message.VoteAnswer answer) {
            voted(answer);
        }
    }

    /**
 * Handles a rival in this term, which may split the vote. The candidate with the best log, then the lowest ID, retries soon. The others wait, to avoid another split.
 */
    void rivalledBy(Message.VoteRequest rival) {
        if (pre || rank == Rank.BEHIND) {
            return;
        }
        var own = core.log.last();
        boolean isFirst =
                own.equals(rival.last())
                        ? core.self().compareTo(rival.from()) < 0
                        : core.rules.upToDate(own, rival.last());
        if (!isFirst && rank == Rank.FIRST) {
            core.timer.reset();
        }
        rank = isFirst ? Rank.FIRST : Rank.BEHIND;
    }

    @Override
    public void proposed(Input.Proposed proposal) {
        core.out.refused(proposal.id(), Refusal.NO_LEADER);
    }

    @Override
    public void changeProposed(Input.ChangeProposed proposal) {
        core.out.refused(proposal.id(), Refusal.NO_LEADER);
    }

    @Override
    public void readAsked(long id) {
        core.out.refused(id, Refusal.NO_LEADER);
    }

    private void voted(Message.VoteAnswer answer) {
        if (!pre) {
            answered(answer.from(), answer.granted());
            // A pre-vote does not disrupt a rival that has won after all.
            if (!answer.granted() && rank == Rank.FIRST && core.config.preVote()) {
                core.timer.hurry();
            }
        } else if (earlier != null && answer.granted()) {
            earlier.answered(answer.from(), true);
        }
    }

    private void answered(MemberId voter, boolean yes) {
        if (!core.voters().contains(voter)) {
            return;
        }
        (yes ? granted : refused).add(voter);
        switch (Quorum.vote(core.voters().size(), granted.size(), refused.size())) {
            case WON -> won();
            case LOST -> transitions.follow(core.term(), MemberId.NONE);
            case PENDING -> {}
        }
    }

    private void won() {
        if (pre) {
            transitions.stand(false);
        } else {
            transitions.lead();
        }
    }

    private Message request(MemberId voter) {
        var self = core.self();
        var last = core.log.last();
        return pre
                ? new Message.PreVoteRequest(self, voter, core.term() + 1, last)
                : new Message.VoteRequest(self, voter, core.term(), last, transfer);
    }
}
