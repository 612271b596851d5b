package turtlelab.system.operator;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.labctl.fault.relay.MessageEvent;

/** An expert who finishes a step of a Raft lesson from any state in which that is possible. */
record StepFinisher(LessonPlayer player) {
    private static final String ONE = "turtle1";
    private static final String TWO = "turtle2";
    private static final String THREE = "turtle3";
    private static final int MAX_ROUNDS = 4;
    private static final int MAX_MOVES = 60;

    /** Makes the moves. The steps' names differ between the lessons, except in the challenges. */
    void finish(String lesson, String step) throws InterruptedException {
        for (var node : LessonPlayer.NODES) {
            if (!player.nodes().containsKey(node) && !(node.equals(ONE) && lesson.startsWith("election"))) {
                player.move("start " + node);
            }
        }
        switch (step) {
            case "time-out" -> player.move("time timeout turtle2 turtle3");
            case "pre-votes" -> createCandidates();
            case "split" -> {
                player.move("time drop --all");
                player.move("lesson answer turtle3");
            }
            case "retry" -> player.move("lesson answer " + heal());
            case "request", "second-crash" -> requestPreVote();
            case "election" -> {
                heal();
                elect(TWO, THREE);
            }
            case "append" -> player.send(ONE, "put color green");
            case "replicate", "commit", "majority", "own-term", "late-append" -> replicate(ONE, TWO);
            case "announce", "followers", "survives", "repair" -> heal();
            case "next-index" -> answerNextIndex();
            case "crash" -> replaceLeader(THREE, TWO);
            case "at-leader", "at-follower", "confirm" -> read(step);
            case "depose" -> writeWithout(ONE);
            case "decide" -> keepFirstWrite();
            case "break" -> breakRaft(lesson);
            default -> player.move("lesson solve");
        }
    }

    private void createCandidates() throws InterruptedException {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            player.move("time drop --all");
            player.move("time timeout turtle2 turtle3");
            deliver(it -> it.kind().startsWith("pre-vote"), TWO, THREE);
        }
    }

    private void requestPreVote() throws InterruptedException {
        forgetLeader(TWO);
        player.move("time timeout turtle3");
        deliver(it -> it.kind().equals("pre-vote"), TWO, THREE);
    }

    private void answerNextIndex() throws InterruptedException {
        player.move("time drop --all");
        awaitHeartbeat(THREE);
        deliver(it -> it.kind().equals("heartbeat"), THREE, ONE);
        player.move("lesson answer " + player.nodes().get(ONE).log().last());
    }

    private void read(String step) throws InterruptedException {
        var leader = heal();
        player.send(step.equals("at-follower") ? TWO : ONE, "get color");
        replicate(leader, ONE, TWO);
    }

    private void keepFirstWrite() throws InterruptedException {
        long first = indexOf("first", ONE);
        deliver(it -> it.kind().equals("append") && it.index() == first, ONE, TWO, THREE);
        var heirs = sortByLog(others(ONE));
        replaceLeader(heirs.getLast(), heirs.getFirst());
        heal();
    }

    private long indexOf(String key, String node) {
        return player.nodes().get(node).log().entries().stream()
                .filter(it -> it.key().equals(key))
                .findFirst()
                .orElseThrow()
                .index();
    }

    private void breakRaft(String challenge) throws InterruptedException {
        switch (challenge) {
            case "counted-commit" -> {
                long report = indexOf("report", ONE);
                awaitHeartbeat(ONE);
                deliver(it -> it.kind().startsWith("append") && it.index() == report, ONE, TWO);
                elect(THREE, TWO);
            }
            case "lost-write" -> {
                var leader = heal();
                player.send(leader, "put order paid");
                replicate(leader, others(leader).getFirst());
                elect(others(leader).getLast(), others(leader).getFirst());
            }
            case "two-leaders" -> {
                var voter = heal();
                for (var candidate : others(voter)) {
                    player.move("restart " + voter);
                    elect(candidate, voter);
                }
            }
            case "diverged-logs" -> replaceLeader(THREE, ONE);
            default -> {
                var leader = heal();
                writeWithout(leader);
                player.send(leader, "get color");
            }
        }
    }

    private void writeWithout(String stale) throws InterruptedException {
        var pair = sortByLog(others(stale));
        replaceLeader(pair.getLast(), pair.getFirst());
        player.send(pair.getLast(), "put color blue");
        replicate(pair.getLast(), pair.getFirst());
    }

    /** Gives all running nodes one leader and its log, and returns that leader. */
    private String heal() throws InterruptedException {
        var nodes = sortByLog(player.nodes().keySet()).reversed();
        var leader = nodes.stream().filter(this::leadsLatestTerm).findFirst().orElse(nodes.getFirst());
        elect(leader, nodes.getLast());
        replicate(Stream.concat(Stream.of(leader), nodes.stream()).toArray(String[]::new));
        return leader;
    }

    private void replaceLeader(String candidate, String voter) throws InterruptedException {
        elect(candidate, voter);
        replicate(candidate, voter);
    }

    /** A first attempt may only teach the candidate a higher term. */
    private void elect(String candidate, String voter) throws InterruptedException {
        for (int round = 0; round < MAX_ROUNDS && !leadsLatestTerm(candidate); round++) {
            if (player.leads(candidate)) {
                forgetLeader(candidate);
            }
            forgetLeader(voter);
            player.move("time timeout " + candidate);
            deliver(it -> it.kind().contains("vote"), candidate, voter);
        }
    }

    private void forgetLeader(String node) {
        player.move((player.leads(node) ? "restart " : "time timeout ") + node);
        player.move("time drop --all");
    }

    /** The first node leads. It sends a lost append again after two heartbeats without progress. */
    private void replicate(String... nodes) throws InterruptedException {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            deliver(it -> !it.kind().contains("vote"), nodes);
            var reports = player.nodes();
            long last = reports.get(nodes[0]).log().last();
            if (round > 0
                    && Stream.of(nodes).allMatch(it -> reports.get(it).log().commit() == last)) {
                return;
            }
            awaitHeartbeat(nodes[0]);
        }
    }

    private void awaitHeartbeat(String leader) throws InterruptedException {
        var known = player.held();
        for (int i = 0; i < MAX_MOVES && !player.isDone() && player.leads(leader); i++) {
            player.move("time next");
            if (player.held().stream()
                    .anyMatch(it -> !known.contains(it) && it.link().from().equals(leader))) {
                return;
            }
        }
    }

    private void deliver(Predicate<MessageEvent> which, String... among) throws InterruptedException {
        for (int i = 0; i < MAX_MOVES && !player.isDone(); i++) {
            var next = player.held().stream()
                    .filter(it -> List.of(among)
                            .containsAll(List.of(it.link().from(), it.link().to())))
                    .filter(which)
                    .findFirst();
            if (next.isEmpty()) {
                return;
            }
            player.move("time deliver --no-delay " + next.get().number());
        }
    }

    private boolean leadsLatestTerm(String node) {
        var reports = player.nodes();
        long term = reports.get(node).standing().term();
        return player.leads(node)
                && reports.values().stream().allMatch(it -> it.standing().term() <= term);
    }

    /** The node with the most up-to-date log comes last. */
    private List<String> sortByLog(Collection<String> nodes) {
        var reports = player.nodes();
        var order = Comparator.comparingLong(RaftStatusReport.LogLine::term)
                .thenComparingLong(RaftStatusReport.LogLine::index);
        return nodes.stream()
                .sorted(Comparator.comparing(
                        it -> reports.get(it).log().entries().getLast(), order))
                .toList();
    }

    private static List<String> others(String node) {
        return LessonPlayer.NODES.stream().filter(it -> !it.equals(node)).toList();
    }
}
