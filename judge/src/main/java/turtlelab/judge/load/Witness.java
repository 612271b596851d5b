package turtlelab.judge.load;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.judge.history.Change;
import turtlelab.judge.history.Line;
import turtlelab.judge.member.Member;

/**
 * A recorder of one member's watch events (resuming the watch repeatedly), role and KV hash.
 */
final class Witness {

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Member member;
    private final Journal journal;
    private final AtomicLong revision;
    private boolean resumes;

    /**
 * Records the events after this revision.
 */
    Witness(Member member, Journal journal, long revision) {
        this.member = member;
        this.journal = journal;
        this.revision = new AtomicLong(revision);
    }

    void watchForAWhile() throws InterruptedException {
        member.watch(revision.get() + 1, this::note);
        resumes = true;
        journal.pause(PAUSE);
    }

    private void note(List<Change> changes) {
        if (resumes) {
            journal.write(new Line.Resumed(member.name(), journal.now(), revision.get() + 1));
            resumes = false;
        }
        journal.write(new Line.Events(member.name(), journal.now(), changes));
        revision.accumulateAndGet(changes.getLast().revision(), Math::max);
    }

    void askForRole() throws InterruptedException {
        member.leads().ifPresent(term -> journal.leads(member.name(), term));
        journal.pause(PAUSE);
    }

    /**
 * The last revision that the watch delivered.
 */
    long revision() {
        return revision.get();
    }

    /**
 * Records the member's hash, and returns whether it was available.
 */
    boolean askForHash(long upTo) {
        var sum = member.hash(upTo);
        sum.ifPresent(
                it ->
                        journal.write(
                                new Line.Hash(
                                        member.name(),
                                        journal.now(),
                                        it.compacted(),
                                        upTo,
                                        it.hash())));
        return sum.isPresent();
    }
}
