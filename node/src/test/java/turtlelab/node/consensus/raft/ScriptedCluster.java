package turtlelab.node.consensus.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.engine.RaftBootstrap;
import turtlelab.node.labcontrol.RejectionDescriber;

/** A cluster of Raft cores on a fake network, driven by script commands. */
final class ScriptedCluster {
    private static final int ELECTION_TICKS = 10;
    private static final int MAX_DELIVERIES = 500;

    private final Map<MemberId, ScriptedNode> nodes = new TreeMap<>();
    private final List<RaftMessage> network = new ArrayList<>();
    private final Set<List<MemberId>> cut = new HashSet<>();
    private final Set<MemberId> down = new HashSet<>();
    private List<String> output = new ArrayList<>();
    private int retained = 1000;
    private long lastId;

    /** Runs one command and returns its output. */
    List<String> run(String line) {
        output = new ArrayList<>();
        var words = Arrays.asList(line.trim().split("\\s+"));
        run(words.getFirst(), words.subList(1, words.size()));
        return output;
    }

    private void run(String operation, List<String> args) {
        switch (operation) {
            case "retain" -> retained = number(args, 0);
            case "nodes" -> nodes(number(args, 0));
            case "join" -> join(id(args, 0));
            case "elect" -> elect(node(args, 0));
            case "campaign" -> campaign(node(args, 0));
            case "timeout" -> node(args, 0).step(new RaftInput.ElectionTimeout());
            case "tick" -> tick(node(args, 0), number(args, 1));
            case "propose" -> propose(node(args, 0), args.subList(1, args.size()));
            case "change" -> change(node(args, 0), args.get(1), id(args, 2));
            case "read" -> node(args, 0).step(new RaftInput.ReadRequested(++lastId));
            case "transfer" -> node(args, 0).step(new RaftInput.TransferRequested(++lastId, id(args, 1)));
            case "deliver" -> deliver(args.isEmpty() ? MAX_DELIVERIES : number(args, 0));
            case "accepted" -> accepted(node(args, 0), id(args, 1), number(args, 2));
            case "drop" -> network.clear();
            case "again" -> duplicate();
            case "isolate" -> nodes.keySet().forEach(other -> cut(id(args, 0), other));
            case "cut" -> cut(id(args, 0), id(args, 1));
            case "heal" -> cut.clear();
            case "crash" -> down.add(id(args, 0));
            case "restart" -> {
                down.remove(id(args, 0));
                node(args, 0).restart();
            }
            case "roll-back" -> node(args, 0).rollBack(number(args, 1));
            case "hold-disk" -> node(args, 0).holdDisk();
            case "sync-disk" -> node(args, 0).syncDisk();
            case "tear" -> node(args, 0).tearNextWrite();
            case "hold-state" -> node(args, 0).holdState();
            case "apply-again" -> node(args, 0).applyAgain();
            case "snapshot" -> snapshot(node(args, 0), node(args, 1));
            case "unreachable" -> node(args, 0).step(new RaftInput.PeerUnreachable(id(args, 1)));
            case "log" -> log(node(args, 0));
            case "show" -> show();
            case "why" -> explainRejections(node(args, 0));
            default -> throw new IllegalArgumentException("unknown verb " + operation);
        }
    }

    private void nodes(int count) {
        var peers = new ArrayList<Peer>();
        for (int i = 1; i <= count; i++) {
            peers.add(new Peer(new MemberId(i), List.of("http://n" + i), false));
        }
        var entries = RaftBootstrap.entries(peers);
        var membership = Membership.EMPTY;
        for (var entry : entries) {
            membership = membership.after(RaftFormatter.change(entry));
        }
        for (var peer : peers) {
            join(peer.id());
            nodes.get(peer.id()).seed(entries, membership);
        }
    }

    private void join(MemberId id) {
        var limits = RaftLimits.DEFAULTS.retaining(retained);
        var config = new RaftConfig(id, ELECTION_TICKS, 1, true, true, limits);
        nodes.put(id, new ScriptedNode(config, this::print, network::add));
    }

    private void print(String line) {
        output.add(line);
    }

    /** Ticks until the node campaigns, or shows that it will not. */
    private void campaign(ScriptedNode node) {
        for (int i = 0; i < 2 * ELECTION_TICKS; i++) {
            node.step(RaftInput.TICK);
            if (node.raft().status().role() != RaftRole.FOLLOWER) {
                return;
            }
        }
    }

    /** Runs an election as in election.script, without output. */
    private void elect(ScriptedNode node) {
        campaign(node);
        deliver(MAX_DELIVERIES);
        output.clear();
    }

    /** Delivers a peer's acknowledgement of all entries up to an index. */
    private void accepted(ScriptedNode node, MemberId from, int match) {
        long term = node.raft().status().term();
        node.step(new RaftInput.Received(new RaftMessage.AppendAccepted(from, node.id(), term, match)));
    }

    private void tick(ScriptedNode node, int times) {
        for (int i = 0; i < times; i++) {
            node.step(RaftInput.TICK);
        }
    }

    private void propose(ScriptedNode node, List<String> commands) {
        node.step(new RaftInput.Proposed(
                ++lastId, commands.stream().map(Bytes::utf8).toList()));
    }

    private void change(ScriptedNode node, String operation, MemberId id) {
        var urls = List.of("http://n" + id);
        MembershipChange change = switch (operation) {
            case "add" -> new MembershipChange.AddVoter(id, urls);
            case "learner" -> new MembershipChange.AddLearner(id, urls);
            case "promote" -> new MembershipChange.Promote(id);
            case "remove" -> new MembershipChange.Remove(id);
            default -> throw new IllegalArgumentException("unknown change " + operation);
        };
        node.step(new RaftInput.ChangeProposed(++lastId, change, Bytes.EMPTY));
    }

    private void deliver(int max) {
        int delivered = 0;
        while (!network.isEmpty() && delivered++ < max) {
            var message = network.removeFirst();
            var receiver = nodes.get(message.to());
            boolean lost = receiver == null
                    || down.contains(message.to())
                    || cut.contains(List.of(message.from(), message.to()));
            output.add(RaftFormatter.of(message) + (lost ? " (lost)" : ""));
            if (!lost) {
                receiver.step(new RaftInput.Received(message));
            }
        }
        if (!network.isEmpty() && max == MAX_DELIVERIES) {
            throw new IllegalStateException("the conversation does not end");
        }
    }

    /** Duplicates every in-flight message. */
    private void duplicate() {
        network.addAll(List.copyOf(network));
    }

    private void cut(MemberId one, MemberId other) {
        cut.add(List.of(one, other));
        cut.add(List.of(other, one));
    }

    private void snapshot(ScriptedNode from, ScriptedNode to) {
        var mark = new RaftSnapshotMeta(from.state().position(), from.state().membership());
        to.install(mark);
        from.step(new RaftInput.SnapshotSent(to.id(), mark.index()));
    }

    private void log(ScriptedNode node) {
        var log = node.raft().log();
        output.add("begins behind " + RaftFormatter.of(log.start()));
        for (long index = log.start().index() + 1; index <= log.lastIndex(); index++) {
            output.add(RaftFormatter.of(log.get(index)));
        }
    }

    private void explainRejections(ScriptedNode node) {
        var describer = new RejectionDescriber(Map.of(), Duration.ofMillis(100));
        for (var rejected : node.raft().debugView(0).rejections()) {
            var it = describer.describe(rejected);
            output.add("%s from %s: %s".formatted(it.kind(), it.from(), it.reason()));
        }
    }

    private void show() {
        for (var node : nodes.values()) {
            var status = node.raft().status();
            output.add("%s %s term %d leader %s last %d commit %d applied %d %s%s"
                    .formatted(
                            node.id(),
                            status.role(),
                            status.term(),
                            status.leader().isNone() ? "-" : status.leader(),
                            status.lastIndex(),
                            status.commitIndex(),
                            status.appliedIndex(),
                            RaftFormatter.of(status.membership()),
                            down.contains(node.id()) ? " (down)" : ""));
        }
    }

    private ScriptedNode node(List<String> args, int at) {
        var node = nodes.get(id(args, at));
        if (node == null) {
            throw new IllegalArgumentException("no node " + args.get(at));
        }
        return node;
    }

    private static MemberId id(List<String> args, int at) {
        return new MemberId(number(args, at));
    }

    private static int number(List<String> args, int at) {
        return Integer.parseInt(args.get(at));
    }
}
