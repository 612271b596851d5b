package turtlelab.judge.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.InParallel;
import turtlelab.judge.history.Line;
import turtlelab.judge.history.Reply;
import turtlelab.judge.history.Request;
import turtlelab.judge.member.Member;

/**
 * A recorder that runs workloads on a cluster from {@link #begin} to {@link #end}. Closing it deletes the keys that it created.
 */
public final class Recording implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(15);
    private static final Duration CATCHING_UP = Duration.ofSeconds(45);
    private static final Duration LAST_ANSWERS = Duration.ofSeconds(2);
    private static final String ALL = "";

    private final List<Member> members;
    private final Clock time;
    private final Journal journal;
    private final SplittableRandom chance;
    private final Crew clients = new Crew();
    private final Crew observers = new Crew();
    private final List<Witness> witnesses = new ArrayList<>();
    private String mishap = "";

    /**
 * Thrown before anything is written; the message gives the cause and the fix.
 */
    public static final class CannotBegin extends Exception {
        private static final long serialVersionUID = 1;

        private CannotBegin(String why) {
            super(why);
        }
    }

    /**
 * Takes ownership of the member clients and closes them in the end.
 */
    public Recording(
            List<Member> members, Consumer<Line> history, Clock time, SplittableRandom chance) {
        this.members = members;
        this.time = time;
        this.journal = new Journal(history, time);
        this.chance = chance;
    }

    public void begin(Plan plan) throws CannotBegin, InterruptedException {
        long revision = emptyAt();
        journal.begin(
                new Line.Begin(
                        Line.Begin.FORMAT,
                        plan.title(),
                        members.stream().map(Member::name).toList(),
                        plan.recovery().toNanos()));
        for (var member : members) {
            var witness = new Witness(member, journal, revision);
            witnesses.add(witness);
            observers.start("watch", witness::watchForAWhile);
            observers.start("role", witness::askForRole);
            load(member, plan);
        }
    }

    private long emptyAt() throws CannotBegin, InterruptedException {
        var deadline = Deadline.in(FIRST_ANSWER, time);
        while (true) {
            // Query all endpoints: by mistake, they may belong to different clusters.
            var found = InParallel.map(members, it -> it.send(Request.get(ALL)));
            if (found.stream().anyMatch(it -> !it.seen().isEmpty())) {
                throw new CannotBegin(
                        "there are keys under the prefix already: choose another prefix");
            }
            var answer = found.stream().filter(Reply::answered).findFirst();
            if (answer.isPresent()) {
                return answer.get().revision();
            }
            if (deadline.isOver()) {
                throw new CannotBegin(
                        "the cluster is unavailable (%s): make it healthy first"
                                .formatted(found.getFirst().why()));
            }
            time.pause(PAUSE);
        }
    }

    private void load(Member member, Plan plan) {
        var brisk = plan.workloads().stream().filter(Habits::isBrisk).toList();
        for (int i = 0; i < plan.clients() && !brisk.isEmpty(); i++) {
            employ(member, brisk, plan.rate());
        }
        plan.workloads().stream()
                .filter(it -> !Habits.isBrisk(it))
                .forEach(it -> employ(member, List.of(it), Double.MAX_VALUE));
    }

    private void employ(Member member, List<Workload> workloads, double rate) {
        var client = new Client(member, journal, chance.split());
        clients.start(
                "client",
                () -> {
                    if ((double) journal.operations() > rate * (journal.now() / 1e9)) {
                        time.pause(PAUSE);
                    } else {
                        new Habits(client).once(workloads.get(client.pick(workloads.size())));
                    }
                });
    }

    public void struck(int fault, String words) {
        journal.write(new Line.Struck(fault, journal.now(), words));
    }

    /**
 * Records that the fault script did not run as planned.
 */
    public void brokenOff(String why) {
        mishap = why;
    }

    public void healed(int fault) {
        journal.write(new Line.Healed(fault, journal.now()));
    }

    /**
 * The operation count so far; rethrows a failure that stopped the recording.
 */
    public long operations() {
        clients.check();
        observers.check();
        return journal.operations();
    }

    /**
 * Stops the load, waits until every watch has delivered a final write, and collects hashes.
 */
    public void end() throws InterruptedException {
        clients.finish();
        var deadline = Deadline.in(CATCHING_UP, time);
        long last = lastWrite(deadline);
        if (last > 0) {
            for (var witness : witnesses) {
                deadline.await(PAUSE, () -> witness.revision() >= last && witness.askForHash(last));
            }
        }
        observers.dismiss();
        observers.finish();
        journal.write(new Line.End(journal.now(), mishap));
    }

    /**
 * The revision of a final write; 0 if the cluster accepts none.
 */
    private long lastWrite(Deadline deadline) throws InterruptedException {
        for (int turn = 0; !deadline.isOver(); turn++) {
            var client = new Client(members.reversed().get(turn % members.size()), journal, chance);
            var reply = client.send(Request.put("end", client.newValue(), 0));
            if (reply.answered()) {
                return reply.revision();
            }
        }
        return 0;
    }

    @Override
    public void close() {
        clients.dismissBy(Deadline.in(LAST_ANSWERS, time)); // else writes follow cleanup

        observers.dismiss();
        boolean isClean = witnesses.isEmpty(); // never started, so existing keys are not ours
        for (var member : members) {
            isClean = isClean || member.send(Request.delete(ALL)).answered();
            member.close();
        }
    }
}
