title: The fourth at a table for three
goal: You can tell bootstrapping a cluster from joining one.
minutes: 8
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
    turtle4: { discovery: "http://{url}" }
steps:
  - name: found
    check:
      - now: { members: 3, healthy: 3 }
        else: No cluster of three is healthy yet. Start turtle1, turtle2 and turtle3.
      - once: { ran: discovery show, said: 3 of 3 }
        else: The cluster is up. See what the service knows, with `labctl discovery show`.
    hints:
      - Start the three with one command. Each waits until all three have registered.
    solve:
      - labctl start turtle1 turtle2 turtle3
      - labctl discovery show http://{url}
  - name: too-late
    predict:
      ask: turtle4 starts with the same URL. What becomes of it?
      answers: [it is the fourth member, it bootstraps a second cluster, it exits with an error]
      right: it exits with an error
      because: >-
        The service only introduces the initial members to each other. Only the cluster itself can add a
        member, by committing a configuration change to its Raft log.
    check:
      - once: { ran: start, exit: not 0, said: full }
        else: turtle4 has not tried yet. Start it, and read the end of its log.
    hints:
      - "`labctl start turtle4`"
    solve:
      - fails: labctl start turtle4
  - name: join
    predict:
      ask: turtle4 has joined. How many members does the discovery service list?
      answers: [three, four]
      right: three
      because: >-
        The service is not updated after the bootstrap. After a few replacements, every address on its
        list may be out of date.
    check:
      - now: { members: 4, healthy: 4 }
        else: turtle4 is not a healthy member yet. `labctl replace turtle4` lets it join.
      - once: { ran: discovery show, members: 4 }
        else: The cluster has four members. Ask the service again, with `labctl discovery show`.
    hints:
      - "`replace` wipes a node and adds it as a learner, whether it was a member before or not."
    solve:
      - fails: labctl join --dry-run --explain --name turtle4 --discovery http://{url} --initial-advertise-peer-urls {turtle4.peer}
      - labctl replace turtle4
      - labctl discovery show http://{url}
why: >-
  A cluster is bootstrapped once, from a static list, DNS or a discovery URL. Every later node must
  join: the running cluster adds the member, and then the node starts. `labctl join` automates this, for
  example in an autoscaling group.
