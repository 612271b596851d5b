title: Dead, or only out of reach?
goal: You can tell a dead member from one that you cannot reach, before you remove it.
track: Cluster formation
needs: [turtled, local]
minutes: 10
crash-detection: timeout
after: empty-disk
start:
  nodes: 5
  relay: all
  leader: turtle1
  keys: { greeting: hello }
  waiting:
    turtle6: { join-strategy: prune, seeds: "{turtle1}", cluster-size: 5, dead-after: 3s }
  then:
    - fails: labctl start turtle6      # links are cut only at a node that has run once
    - labctl fault add partition turtle4,turtle5 / turtle6 --clients --force
steps:
  - name: newcomer
    predict:
      ask: turtle6 cannot reach turtle4 and turtle5. What does it do?
      answers: [it removes both and joins, it removes one and joins, it removes neither and exits]
      right: it removes neither and exits
      because: >-
        It asks the other members, and they are connected to both. A tool that relied only on its own
        probes would remove healthy members because of one bad firewall rule.
    check:
      - once: { node: turtle6, logged: full, cut-links: at least 1 }
        else: turtle6 has not tried to join behind its firewall. Start it.
      - never: { members: at most 4, leader: any }
        else: A healthy member was removed.
    hints:
      - "`labctl start turtle6` takes some seconds, and then prints the end of turtle6's log."
    solve:
      - fails: labctl start turtle6
    alternative:
      - fails: labctl restart turtle6
    wrong:
      - etcdctl --endpoints {turtle1} member remove {turtle5.id}
  - name: second-opinion
    predict:
      ask: A key is written while the two seem dead. When do they get it?
      answers: [at once, when the firewall is gone]
      right: at once
      because: >-
        They never lost their leader. Only you and turtle6 were blocked, and from there a network
        partition looks the same as a crash.
    check:
      - now: { key: note }
        else: Write the key note at turtle1.
      - now: { cut-links: none }
        else: The firewall is still there. `labctl fault heal --all` takes it away.
      - now: { members: 5, healthy: 5 }
        else: The five old members should be healthy.
      - never: { members: at most 4, leader: any }
        else: A healthy member was removed.
    hints:
      - The log of a turtle says so when it loses its leader. Look into `labctl logs turtle4`.
    solve:
      - fails: labctl status
      - labctl ctl --endpoints {turtle1} put note firewall
      - labctl logs turtle4 --tail 5
      - labctl fault heal --all
    alternative:
      - etcdctl --endpoints {turtle2} put note firewall
      - labctl fault heal 1
    wrong:
      - fails: etcdctl --endpoints {turtle4} --command-timeout 1s get note
  - name: really-dead
    predict:
      ask: turtle5 is really dead. In which order does turtle6 change the membership?
      answers: [it adds itself and then removes turtle5, it removes turtle5 and then adds itself]
      right: it removes turtle5 and then adds itself
      because: >-
        Six voters would need four, with four alive and nothing to spare. Four voters need three.
        Removing the dead one first makes the cluster safer at once.
    check:
      - now: { node: turtle5, is: stopped }
        else: turtle5 still runs. Kill it.
      - now: { node: turtle6, is: voter }
        else: turtle6 is not a voter yet. Start it, and give it some seconds.
      - now: { members: 5, healthy: 5 }
        else: There are not five healthy members yet.
    hints:
      - "`labctl kill turtle5`, then `labctl start turtle6`. If it exits, turtle5 was not unreachable for long enough: start it again."
    solve:
      - labctl kill turtle5
      - labctl start turtle6
      - until: { node: turtle6, is: voter }
      - labctl logs turtle6 --tail 25
    alternative:
      - labctl stop turtle5
      - etcdctl --endpoints {turtle1} member remove {turtle5.id}
      - labctl start turtle6
    wrong:
      - fails: labctl start turtle6
why: >-
  Failure detection by timeout cannot tell a crash from a partition. Removal is permanent, so ask the
  other members, wait long enough, and check the quorum before each step.
