package turtlelab.classroom.incident;

import java.util.List;
import java.util.Optional;

/** The catalog of the eight incidents. Contains spoilers. */
public final class IncidentCatalog {
    private static final List<Incident> ALL =
            List.of(
                    molasses(),
                    morePower(),
                    noSpace(),
                    amnesia(),
                    midnight(),
                    timeTravel(),
                    twoTruths(),
                    yesterday());

    private IncidentCatalog() {}

    /** The shortest first. */
    public static List<Incident> all() {
        return ALL;
    }

    public static Optional<Incident> named(String name) {
        return ALL.stream().filter(it -> it.name().equals(name)).findFirst();
    }

    private static Incident molasses() {
        return new Incident(
                "molasses",
                "Every write is slow since two o'clock",
                """
                Orders took a few milliseconds until two o'clock. Now they take 300. All \
                turtles report healthy, and their disks are idle.\
                """,
                new Incident.Par(2, 2),
                List.of(
                        "Every write waits for the leader and one follower. Who leads?",
                        """
                        Each turtle measures the round trips to the others. Look for round_trip \
                        in {url}/metrics, and in the metrics of a follower.\
                        """,
                        """
                        The links of {node} have a delay. Move the leader, then repair them: \
                        `labctl fault heal delay {node}`.\
                        """),
                new Incident.Debrief(
                        """
                        The links of {node} had a delay of 75 ms each way, and {node} was the \
                        leader. Nobody waits for a slow follower, but every write passes the \
                        leader. Its heartbeats still came in time, so there was no election.\
                        """,
                        List.of(
                                new Incident.Symptom(
                                        "curl -s {url}/metrics | grep round_trip",
                                        "metrics",
                                        "long round trips to both others; between those, short"),
                                new Incident.Symptom(
                                        "labctl ctl endpoint health",
                                        "endpoint health",
                                        "no endpoint answers in less than 150 ms")),
                        """
                        `labctl ctl move-leader ID` helps clients at once. Then fix the link: \
                        `labctl fault heal delay {node}`.\
                        """,
                        """
                        Killing followers to relieve the leader. One less changes nothing, and two \
                        less lose quorum.\
                        """));
    }

    private static Incident morePower() {
        return new Incident(
                "more-power",
                "We added a machine, now all is down",
                """
                A colleague wanted more safety, began to add a machine, and went home. Now no \
                order is acknowledged, although two turtles run, as they did in every drill.\
                """,
                new Incident.Par(3, 2),
                List.of(
                        "How many members does the cluster have, and what is its quorum?",
                        """
                        A voter counts from the moment it is added. Which of the stopped turtles \
                        can start?\
                        """,
                        "Start {node}. With the quorum back, replace {other}."),
                new Incident.Debrief(
                        """
                        {node} was added as a voter and never started. Four voters need three for \
                        a quorum, so none could fail any more. Then {other} lost its disk.\
                        """,
                        List.of(
                                new Incident.Symptom(
                                        "labctl ctl member list",
                                        "member list",
                                        "four members, one of them unstarted"),
                                new Incident.Symptom(
                                        "labctl status", "status", "two of four turtles run")),
                        """
                        `labctl start {node}` brings the quorum back. Then `labctl replace \
                        {other}`. Next time use `labctl add`: a learner does not count.\
                        """,
                        """
                        --force-new-cluster while two members are healthy. It removes all others, \
                        and with them any write that only they have.\
                        """));
    }

    private static Incident noSpace() {
        return new Incident(
                "no-space",
                "Reads work, writes do not",
                """
                Customers can look at their orders, but cannot place one. All turtles run, the \
                disks have room, and nothing was deployed for weeks.\
                """,
                new Incident.Par(4, 3),
                List.of(
                        "Write a key yourself, and read the response.",
                        """
                        Compare the size in `labctl ctl endpoint status` with the keys that exist. \
                        What else does a turtle keep?\
                        """,
                        "Compact the history, defragment, then disarm the alarm."),
                new Incident.Debrief(
                        """
                        A job rewrote shop/report, one megabyte, again and again. Nobody compacted \
                        the history, so the old values filled the quota and raised the alarm \
                        NOSPACE.\
                        """,
                        List.of(
                                new Incident.Symptom(
                                        "labctl ctl alarm list", "alarm list", "the alarm NOSPACE"),
                                new Incident.Symptom(
                                        "labctl ctl endpoint status",
                                        "endpoint status",
                                        "a database above its quota")),
                        """
                        `labctl ctl compaction REVISION`, `labctl ctl defrag`, `labctl ctl alarm \
                        disarm`. The setting auto-compaction-retention prevents it.\
                        """,
                        """
                        Deleting WAL files to free space. They do not count for the quota, \
                        and they hold what the member has acknowledged.\
                        """));
    }

    private static Incident amnesia() {
        return new Incident(
                "amnesia",
                "A turtle is back from repair, and does not stay up",
                """
                The repair shop returned {node} with its disk "as good as before". It exits right \
                after each start. Orders go on, but one more failure stops them.\
                """,
                new Incident.Par(4, 5),
                List.of(
                        "What did {node} log before it exited?",
                        """
                        The leader knows how far the log of {node} once reached. Can you trust a \
                        voter that has less now?\
                        """,
                        "It must come back as a new member: `labctl replace {node}`."),
                new Incident.Debrief(
                        """
                        {node} came back with an older copy of its disk. It had forgotten entries \
                        that it had acknowledged. The leader remembered them and called them \
                        committed, so {node} stopped itself.\
                        """,
                        List.of(
                                new Incident.Symptom(
                                        "labctl logs {node}",
                                        "logs",
                                        "tocommit is out of range; etcd panics, turtled exits")),
                        """
                        `labctl replace {node}` removes the member, wipes it, and adds it again. \
                        By hand: `etcdctl member remove`, `labctl fault add wipe {node}`, `etcdctl \
                        member add`, `labctl start {node}`.\
                        """,
                        """
                        Restarting the leader. A new leader does not know what {node} once had, \
                        so {node} stays up and votes. That hides the fault: a write that only the \
                        old leader and {node} had could be lost in an election.\
                        """));
    }

    private static Incident midnight() {
        return new Incident(
                "midnight",
                "A turtle does not come back from its restart",
                """
                {node} was restarted shortly after midnight, as every week. It runs, but finds no \
                leader. The others are healthy. Somebody suggests restarting them, too.\
                """,
                new Incident.Par(5, 4),
                List.of(
                        "Read the logs on both sides. What happens when {node} calls the others?",
                        "Old connections work and new ones do not. What is checked only once?",
                        "See `labctl certs show`, and renew all that have expired."),
                new Incident.Debrief(
                        """
                        The peer certificates of all turtles had expired. A certificate is checked \
                        when a connection is made, so the old links lived on. {node} needed new \
                        ones after its restart. Meanwhile turtled reports that it has no \
                        leader; etcd does not respond to clients at all.\
                        """,
                        List.of(
                                new Incident.Symptom(
                                        "labctl certs show",
                                        "certs show",
                                        "three expired certificates"),
                                new Incident.Symptom("labctl doctor", "doctor", "the same"),
                                new Incident.Symptom(
                                        "labctl logs {node}", "logs", "handshakes that fail")),
                        "`labctl certs renew`. No turtle has to restart.",
                        """
                        Restarting the others, too. Every link must then be made anew, none can \
                        be, and the cluster is down.\
                        """));
    }

    private static Incident timeTravel() {
        return new Incident(
                "time-travel",
                "Some sessions do not end",
                """
                Three customers left a moment ago. Their sessions, keys of the v2 API under \
                /sessions, must end 60 s after the last write. Security says that one in three \
                stays far longer. Begin with `labctl ctl ls /sessions`.\
                """,
                new Incident.Par(5, 2),
                List.of(
                        "Ask each turtle for /v2/keys/sessions with curl, and compare.",
                        "Who turns a TTL into a time of expiration, and by which clock?",
                        """
                        Set the clock right by `labctl fault heal clock-offset {node}`. Then write \
                        the wrong session again, or remove it.\
                        """),
                new Incident.Debrief(
                        """
                        The wall clock of {node} was ten minutes ahead. The member that takes a v2 \
                        write makes the expiration from its own clock, and the leader ends keys by \
                        its own. So sessions written through {node} lasted eleven minutes.\
                        """,
                        List.of(
                                new Incident.Symptom(
                                        "curl {url}/v2/keys/sessions",
                                        "v2/keys",
                                        "each ttl is 600 less than at the other turtles")),
                        """
                        `labctl fault heal clock-offset {node}`, then write the session again. \
                        Leases of v3 do not depend on wall clocks.\
                        """,
                        """
                        Moving the leader to {node}: sessions written through the others then end \
                        at once. Longer TTLs would hide that, and keep all sessions too long.\
                        """));
    }

    private static Incident twoTruths() {
        return new Incident(
                "two-truths",
                "Orders vanish and come back",
                """
                The cluster was created this morning. Customers see their order, reload the page, \
                and it is gone; they reload, and it is back. Every turtle is healthy.\
                """,
                new Incident.Par(6, 6),
                List.of(
                        "Read orders/ with --prefix at each turtle by itself. Who leads?",
                        "Compare cluster_id in `labctl ctl endpoint status -w json`.",
                        """
                        Copy the orders that only {node} has to {other}. Then `labctl replace \
                        {node}`.\
                        """),
                new Incident.Debrief(
                        """
                        {node} was started with an initial cluster that named only itself, as \
                        happens when DNS does not have the others yet. It created a cluster of its \
                        own. Both clusters were healthy, and both took orders.\
                        """,
                        List.of(
                                new Incident.Symptom("labctl status", "status", "two cluster IDs"),
                                new Incident.Symptom(
                                        "labctl ctl endpoint status -w json",
                                        "endpoint status",
                                        "two cluster IDs, and revisions far apart")),
                        """
                        Keep the larger cluster. Copy over what only {node} has, then `labctl \
                        replace {node}`.\
                        """,
                        """
                        Wiping {node} before its orders are copied. Or bootstrapping again: that \
                        makes a third truth, an empty one.\
                        """));
    }

    private static Incident yesterday() {
        return new Incident(
                "yesterday",
                "Caches are stale, no errors at all",
                """
                The night shift "fixed something". Since then the shop sells at an old price, and \
                two customers miss their orders. The shop reads shop/price at its start, and then \
                watches it. Any write to shop/restart restarts the shop.\
                """,
                new Incident.Par(6, 3),
                List.of(
                        "Compare the shop's revision in `labctl incident` with the cluster's.",
                        "Revisions never go down within one cluster. What else went back with"
                                + " them?",
                        """
                        Restart the shop. Then write the missing orders again, from the list of \
                        acknowledged ones.\
                        """),
                new Incident.Debrief(
                        """
                        The night shift restored yesterday's snapshot. Later orders were gone, and \
                        revisions began below what the shop had seen. A watch from a future \
                        revision is no error: it waits.\
                        """,
                        List.of(
                                new Incident.Symptom(
                                        "labctl ctl endpoint status -w json",
                                        "endpoint status",
                                        "a revision below the one that the shop has seen"),
                                new Incident.Symptom(
                                        "labctl ctl get orders/ --prefix --limit 9",
                                        "get orders/",
                                        "a gap in the numbers")),
                        """
                        Let clients read and watch again, and write the missing orders again. Next \
                        time restore with --bump-revision and --mark-compacted: that cancels old \
                        watches.\
                        """,
                        """
                        Waiting until the revision is reached. The watch then goes on, and never \
                        reports what happened in between.\
                        """));
    }
}
