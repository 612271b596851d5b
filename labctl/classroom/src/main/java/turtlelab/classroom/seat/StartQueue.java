package turtlelab.classroom.seat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.exec.LabException;

/**
 * The queue of commands that start nodes. Only a few run at once, in the order of their arrival.
 */
final class StartQueue {
    private final int slots;
    private final Duration timeout;
    private final Clock time;
    private final List<Object> tickets = new ArrayList<>();

    StartQueue(int slots, Duration timeout, Clock time) {
        this.slots = slots;
        this.timeout = timeout;
        this.time = time;
    }

    /**
     * Runs the command when it is its turn.
     *
     * @param ticket identifies the seat, which can hold only one place
     * @param position is told the place in the queue, from 1, and at last 0
     */
    int run(Object ticket, IntConsumer position, IntSupplier command) throws InterruptedException {
        enter(ticket);
        try {
            await(ticket, position);
            return command.getAsInt();
        } finally {
            synchronized (this) {
                tickets.remove(ticket);
                notifyAll();
            }
        }
    }

    private synchronized void enter(Object ticket) {
        if (tickets.contains(ticket)) {
            throw LabException.refused("another of your commands is starting nodes: wait for it, or cancel it");
        }
        tickets.add(ticket);
    }

    private synchronized void await(Object ticket, IntConsumer position) throws InterruptedException {
        var deadline = Deadline.in(timeout, time);
        try {
            while (tickets.indexOf(ticket) >= slots) {
                if (deadline.isOver()) {
                    throw LabException.unavailable(
                            "the machine is too busy to start your lab: tell the trainer, and try again");
                }
                position.accept(tickets.indexOf(ticket) - slots + 1);
                wait(Math.max(1, deadline.left().toMillis()));
            }
        } finally {
            position.accept(0);
        }
    }
}
