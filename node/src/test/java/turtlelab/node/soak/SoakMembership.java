package turtlelab.node.soak;

import java.io.IOException;
import java.util.List;
import turtlelab.api.Member;
import turtlelab.api.MemberAddRequest;
import turtlelab.api.MemberListRequest;
import turtlelab.api.MemberPromoteRequest;
import turtlelab.api.MemberRemoveRequest;
import turtlelab.node.soak.cluster.SoakCluster;
import turtlelab.node.soak.cluster.SoakMember;
import turtlelab.node.soak.cluster.SoakViolationException;

/** A helper that adds, replaces and removes members one at a time, as an operator does. */
final class SoakMembership {
    private final SoakCluster soakCluster;

    SoakMembership(SoakCluster soakCluster) {
        this.soakCluster = soakCluster;
    }

    String add(boolean learner) throws SoakViolationException, IOException, InterruptedException {
        soakCluster.startAll();
        var newcomer = join(soakCluster.newMember(), learner);
        return "added " + newcomer.name() + (learner ? " as a learner, and promoted it" : "");
    }

    String remove(SoakMember member) throws SoakViolationException, IOException, InterruptedException {
        soakCluster.startAll();
        leave(member);
        return "removed " + member.name();
    }

    String replace(SoakMember member) throws SoakViolationException, IOException, InterruptedException {
        soakCluster.startAll();
        member.kill();
        leave(member);
        join(soakCluster.newMember(), false);
        return "killed " + member.name() + " for good, and replaced it";
    }

    private SoakMember join(SoakMember newcomer, boolean learner)
            throws SoakViolationException, IOException, InterruptedException {
        var url = newcomer.node().peerUrl();
        var add = MemberAddRequest.newBuilder()
                .addPeerURLs(url)
                .setIsLearner(learner)
                .build();
        SoakRetry.run("adding " + newcomer.name(), () -> {
            if (known(url).isEmpty()) {
                other(newcomer).cluster().memberAdd(add);
            }
        });
        soakCluster.add(newcomer);
        soakCluster.start(newcomer);
        if (learner) {
            var id = known(url).getFirst().getID();
            var promote = MemberPromoteRequest.newBuilder().setID(id).build();
            SoakRetry.run("promoting " + newcomer.name(), () -> {
                if (known(url).getFirst().getIsLearner()) {
                    other(newcomer).cluster().memberPromote(promote);
                }
            });
        }
        soakCluster.startAll();
        return newcomer;
    }

    private void leave(SoakMember member) throws SoakViolationException, IOException, InterruptedException {
        var url = member.node().peerUrl();
        SoakRetry.run("removing " + member.name(), () -> {
            for (var known : known(url)) {
                var remove =
                        MemberRemoveRequest.newBuilder().setID(known.getID()).build();
                other(member).cluster().memberRemove(remove);
            }
        });
        soakCluster.remove(member);
    }

    private List<Member> known(String url) {
        var list = MemberListRequest.getDefaultInstance();
        return soakCluster.all().stream()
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

    private SoakMember other(SoakMember member) {
        return soakCluster.all().stream()
                .filter(it -> it.isUp() && it != member)
                .findFirst()
                .orElseThrow();
    }
}
