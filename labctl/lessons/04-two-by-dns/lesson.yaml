title: Two clusters under one name
goal: You can found a cluster by DNS in the right order, and tell when that went wrong.
minutes: 10
after: one-to-two
start:
  serve: [labctl dns serve]
steps:
  - name: hurry
    predict:
      ask: Each node is started as soon as its own records are in DNS. What comes of it?
      answers: [one cluster of three, nothing starts, several clusters]
      right: several clusters
      because: >-
        A node takes what DNS says at the moment of its first start for the whole list. The first
        one saw only itself, and founded a cluster of one. The others saw longer lists, and each
        list makes another cluster.
    check:
      - now: { clusters: at least 2 }
        else: The accident has not happened yet. If a cluster stands, `labctl dns-cluster destroy` makes room for it.
    hints:
      - "`labctl dns-cluster create --one-by-one`"
    solve:
      - labctl dns-cluster create --one-by-one
  - name: diagnose
    predict:
      ask: Will the first node take a write?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        It is a whole and healthy cluster of one. That makes this accident so mean: a quick test
        is green, and you believe in three copies while you have one.
    check:
      - once: { write: ok, clusters: at least 2 }
        else: No write has succeeded yet. Send one to the first node, at the address in the text.
      - once: { ran: dns check, said: split bootstrap }
        else: Let `labctl dns check` compare DNS with the nodes behind it.
    hints:
      - "`labctl status` shows one leader and two nodes that wait for ever. `labctl doctor` finds the cause, too."
    solve:
      - labctl ctl --endpoints {leader} put greeting hello
      - fails: labctl dns check
  - name: in-order
    predict:
      ask: All records are right by now. Would a restart of the three mend it?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        A node asks DNS only while it has no data. After that it knows which cluster it belongs to,
        and never asks again. The wrong ones must lose their data.
    check:
      - now: { clusters: 1, members: 3, healthy: 3 }
        else: There is no single cluster of three healthy members yet. Destroy the old nodes, then create new ones.
      - once: { ran: dns check, exit: 0 }
        else: It looks good. Let `labctl dns check` confirm it.
    hints:
      - Without `--one-by-one`, `create` does things in the right order.
    solve:
      - labctl dns-cluster destroy
      - labctl dns-cluster create
      - labctl dns check
why: >-
  With DNS the list of members stands in one place, for nodes and clients alike. But it must be whole
  before anybody reads it: publish all records, wait until every node sees them, then start all nodes.
