package turtlelab.node.night;

import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import java.io.IOException;
import java.util.List;
import turtlelab.node.night.cluster.Conviction;
import turtlelab.node.night.cluster.Turtle;
import turtlelab.node.night.cluster.Turtles;

/**
 * A helper that adds, replaces and removes members one at a time, as an operator does.
 */
final class Changes {
    private final Turtles turtles;

    Changes(Turtles turtles) {
        this.turtles = turtles;
    }

    String add(boolean learner) throws Conviction, IOException, InterruptedException {
        turtles.raise();
        var newcomer = join(turtles.newcomer(), learner);
        return "added " + newcomer.name() + (learner ? " as a learner, and promoted it" : "");
    }

    String remove(Turtle member) throws Conviction, IOException, InterruptedException {
        turtles.raise();
        leave(member);
        return "removed " + member.name();
    }

    String replace(Turtle member) throws Conviction, IOException, InterruptedException {
        turtles.raise();
        member.kill();
        leave(member);
        join(turtles.newcomer(), false);
        return "killed " + member.name() + " for good, and replaced it";
    }

    private Turtle join(Turtle newcomer, boolean learner)
            throws Conviction, IOException, InterruptedException {
        var url = newcomer.node().peerUrl();
        var add = MemberAddRequest.newBuilder().addPeerURLs(url).setIsLearner(learner).build();
        Patience.with(
                "adding " + newcomer.name(),
                () -> {
                    if (known(url).isEmpty()) {
                        other(newcomer).cluster().memberAdd(add);
                    }
                });
        turtles.welcome(newcomer);
        turtles.start(newcomer);
        if (learner) {
            var id = known(url).getFirst().getID();
            var promote = MemberPromoteRequest.newBuilder().setID(id).build();
            Patience.with(
                    "promoting " + newcomer.name(),
                    () -> {
                        if (known(url).getFirst().getIsLearner()) {
                            other(newcomer).cluster().memberPromote(promote);
                        }
                    });
        }
        turtles.raise();
        return newcomer;
    }

    private void leave(Turtle member) throws Conviction, IOException, InterruptedException {
        var url = member.node().peerUrl();
        Patience.with(
                "removing " + member.name(),
                () -> {
                    for (var known : known(url)) {
                        var remove = MemberRemoveRequest.newBuilder().setID(known.getID()).build();
                        other(member).cluster().memberRemove(remove);
                    }
                });
        turtles.dismiss(member);
    }

    private List<Member> known(String url) {
        var list = MemberListRequest.getDefaultInstance();
        return turtles.all().stream()
                .filter(it -> it.isUp() && !it.node().peerUrl().equals(url))
                .findFirst()
                .orElseThrow()
                .cluster()
                .memberList(list)
                .getMembersList()
                .stream()
                .filter(it -> it.getPeerURLsList().contains(url))
                .toList();
    }

    private Turtle other(Turtle member) {
        return turtles.all().stream()
                .filter(it -> it.isUp() && it != member)
                .findFirst()
                .orElseThrow();
    }
}
