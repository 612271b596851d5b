title: Bootstrap from DNS
goal: You can bootstrap a cluster from DNS in the right order, and tell when that went wrong.
track: Cluster formation
needs: [turtled, local]
minutes: 10
crash-detection: timeout
after: one-to-two
start:
  serve: [labctl dns serve]
steps:
  - name: hurry
    predict:
      ask: Each node is started as soon as its own records are in DNS. What is the result?
      answers: [one cluster of three, nothing starts, several clusters]
      right: several clusters
      because: >-
        A node uses the DNS records at its first start as the complete member list. The first node saw
        only itself, and bootstrapped a cluster of one. The others saw longer lists, and each list
        defines a different cluster. This is a split bootstrap.
    check:
      - now: { clusters: at least 2 }
        else: The nodes have not been started one by one yet. If a cluster exists, run `labctl dns-cluster destroy` first.
    hints:
      - "`labctl dns-cluster create --one-by-one`"
    solve:
      - labctl dns-cluster create --one-by-one
    alternative:
      - labctl dns-cluster create --size 3 --ttl 1 --one-by-one
    wrong: [labctl dns-cluster create --size 1]
    undo: [labctl dns-cluster destroy]
  - name: diagnose
    predict:
      ask: Will the first node accept a write?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        It is a healthy cluster of one. That makes a split bootstrap easy to miss: a quick test passes,
        but the data has one replica instead of three.
    question: { ask: "How many different cluster IDs do the nodes have?", choices: ["1", "2", "3"] }
    check:
      - once: { key: greeting, clusters: at least 2 }
        else: Write greeting at the first node, at the address in the text.
      - once: { answered: "{clusters}" }
        else: Count the cluster IDs. `labctl dns check` compares DNS with the nodes behind it.
    hints:
      - "`labctl status` shows one leader and two nodes that wait for ever. `labctl doctor` finds the cause, too."
    solve:
      - labctl ctl --endpoints {leader} put greeting hello
      - fails: labctl dns check
      - answer: "{clusters}"
    alternative:
      - etcdctl --endpoints {leader} put greeting hi
      - answer: "{clusters}"
    wrong:
      - etcdctl --endpoints {leader} put greeting hi
      - answer: "1"
  - name: in-order
    predict:
      ask: All records are right by now. Would a restart of the three fix the cluster?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        A node queries DNS only while it has no data. After that it knows which cluster it belongs to,
        so the data of the wrongly bootstrapped nodes must be deleted.
    check:
      - now: { clusters: 1, members: 3, healthy: 3 }
        else: There is no single cluster of three healthy members yet. Destroy the old nodes, then create new ones.
    hints:
      - Without `--one-by-one`, `create` does things in the right order.
    solve:
      - labctl dns-cluster destroy
      - labctl dns-cluster create
      - labctl dns check
    alternative:
      - labctl dns-cluster destroy
      - labctl dns-cluster create --size 3 --ttl 1
    wrong:
      - fails: labctl restart --timeout 5
why: >-
  DNS keeps the member list in one place, for nodes and clients. It must be complete before any node
  reads it: publish all records, wait until every node sees them, then start all nodes.
