title: The fourth at a table for three
goal: You can tell bootstrapping a cluster from joining one.
track: Cluster formation
needs: [local]
minutes: 8
crash-detection: timeout
after: two-by-dns
learn:
  url: { ran: discovery new, said: "http://{}" }
start:
  serve: [labctl discovery serve]
  first: [labctl discovery new --size 3]
  waiting:
    turtle1: { discovery: "http://{url}" }
    turtle2: { discovery: "http://{url}" }
    turtle3: { discovery: "http://{url}" }
    turtle4: { discovery: "http://{url}", discovery-fallback: exit }
steps:
  - name: found
    check:
      - now: { members: 3, healthy: 3 }
        else: No cluster of three is healthy yet. Start turtle1, turtle2 and turtle3.
      - never: { node: turtle4, is: member }
        else: turtle4 took one of the three places, but the next step needs it outside.
    hints:
      - Start the three with one command. Each waits until all three have registered.
    solve:
      - labctl start turtle1 turtle2 turtle3
      - labctl discovery show http://{url}
    alternative:
      - labctl start turtle3 turtle2
      - labctl start turtle1
      - etcdctl --endpoints {turtle1} member list
    wrong: [labctl start turtle2]
  - name: fourth
    predict:
      ask: turtle4 starts with the same URL. What becomes of it?
      answers: [it is the fourth member, it bootstraps a second cluster, it exits with an error]
      right: it exits with an error
      because: >-
        The service only introduces the initial members to each other. Only the cluster itself can add a
        member, by committing a configuration change to its Raft log. This node has
        `--discovery-fallback exit`. Without that, etcd 3.4 and 3.5 become a v2 proxy instead, which is
        no member either.
    check:
      - once: { node: turtle4, logged: is full }
        else: turtle4 has not tried yet. Start it, and read the end of its log.
    hints:
      - "`labctl start turtle4`"
    solve:
      - fails: labctl start turtle4
    alternative:
      - fails: labctl restart turtle4
    wrong:
      - labctl discovery show http://{url}
  - name: join
    predict:
      ask: turtle4 has joined. How many members does the discovery service list?
      answers: [three, four]
      right: three
      because: >-
        The service is not updated after the bootstrap. After a few replacements, every address on its
        list may be out of date.
    question: { ask: "How many members does the discovery service list now?", choices: ["3", "4"] }
    check:
      - now: { members: 4, healthy: 4 }
        else: turtle4 is not a healthy member yet. `labctl replace turtle4` lets it join.
      - once: { answered: "3" }
        else: The cluster has four members. Ask the service, with `labctl discovery show`.
    hints:
      - "`replace` wipes a node and adds it as a learner, whether it was a member before or not."
    solve:
      - fails: labctl join --dry-run --explain --name turtle4 --discovery http://{url} --initial-advertise-peer-urls {turtle4.peer}
      - labctl replace turtle4
      - labctl discovery show http://{url}
      - answer: "3"
    alternative:
      - etcdctl --endpoints {turtle1} member add turtle4 --learner --peer-urls {turtle4.peer}
      - labctl replace turtle4
      - answer: "3"
    wrong:
      - fails: labctl start turtle4
      - answer: "4"
why: >-
  A cluster is bootstrapped once, from a static list, DNS or a discovery URL. Every later node must
  join: the running cluster adds the member, and then the node starts. `labctl join` automates this, for
  example in an autoscaling group.
