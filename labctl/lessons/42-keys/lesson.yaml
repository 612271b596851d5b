title: Keys, revisions, locks and elections
goal: You can read a key's history, use a lock and an election, and retry a write safely.
track: Operate etcd
minutes: 20
crash-detection: timeout
after: first-cluster
learn:
  changed: { revision-of: colour, when: { key: colour, value: blue } }
start: { nodes: 3, leader: turtle1 }
steps:
  - name: revisions
    predict:
      ask: Does each key count its own revisions?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        The store has one revision, which every write raises, so revisions order all changes. A key has the revision
        that created it, the one that last modified it, and a version that counts its own changes.
    question: { ask: "At which revision did colour become blue?" }
    check:
      - once: { key: colour, value: blue }
        else: colour has not become blue yet.
      - once: { answered: "{changed}" }
        else: Give the revision that last modified colour.
    hints: ['Look for the line `"ModRevision"`.']
    solve:
      - etcdctl put colour red
      - etcdctl put size 3
      - etcdctl put colour blue
      - etcdctl get colour -w fields
      - answer: "{changed}"
    alternative:
      - etcdctl put colour blue -w json
      - answer: "{changed}"
    wrong: [answer: "1"]
  - name: history
    before:
      - labctl ctl put limit 25
      - labctl ctl put limit 40
      - labctl ctl del limit
    check:
      - now: { key: limit, value: "40" }
        else: The key limit should have the value that it had just before it was deleted.
    hints:
      - Try `--rev` with the revisions below the current one, which is {store-revision}.
      - |
        These commands reach the goal:

        * `etcdctl watch limit --rev 1 &`
        * `etcdctl put limit 40`
    solve:
      - etcdctl watch limit --rev 1 &
      - etcdctl put limit 40
    alternative:
      - etcdctl get limit --rev 4
      - printf '40' | etcdctl put limit
    wrong: [etcdctl get limit]
    near-miss:
      # This is its first value, not its last.
      - etcdctl put limit 25
  - name: lock
    before:
      - background: etcdctl lock deploy
      - until: { prefix: deploy/, amount: 1 }
    predict:
      ask: Who gets the lock when its holder ends?
      answers: [the waiter that came first, the waiter that asks next, nobody]
      right: the waiter that came first
      because: >-
        Each client puts a key under the lock's name, and waits until no key with a lower create revision is left.
        The key has a lease, so it also goes when its client dies.
    check:
      - now: { prefix: deploy/, amount: at least 2 }
        else: No second client waits for the lock deploy.
    hints: ["The command prints nothing while it waits. It must keep running, which `&` allows."]
    solve:
      - background: etcdctl lock deploy
      - until: { prefix: deploy/, amount: 2 }
      - etcdctl get deploy/ --prefix -w fields
    alternative:
      - background: etcdctl --endpoints {turtle2} lock deploy --ttl 30
    wrong: [etcdctl put deploy mine]
  - name: elect
    before:
      - background: etcdctl elect scheduler ada
      - until: { prefix: scheduler/, amount: 1 }
    question: { ask: "Which name does the leader of the election scheduler have?" }
    check:
      - now: { prefix: scheduler/, amount: at least 2 }
        else: The election scheduler has no second candidate.
      - once: { answered: ada }
        else: Give the value of the candidate with the lowest create revision.
    hints:
      - The candidates are keys under `scheduler/`, as the waiters of a lock are. Their values are their names.
      - |
        These commands reach the goal:

        * `etcdctl elect scheduler bob &`
        * `etcdctl get scheduler/ --prefix --sort-by CREATE`
    solve:
      - etcdctl elect scheduler bob &
      - until: { prefix: scheduler/, amount: 2 }
      - etcdctl get scheduler/ --prefix --sort-by CREATE
      - answer: ada
    alternative:
      - background: etcdctl --endpoints {turtle3} elect scheduler cy
      - answer: ada
    wrong: [answer: bob]
    near-miss:
      # The leader is found, but nobody campaigns.
      - answer: ada
  - name: twice
    before:
      - labctl fault add delay turtle3 1500ms
      - labctl ctl --endpoints {turtle3} --command-timeout 20s put size 4
    predict:
      ask: The first put times out. Was it applied?
      answers: [certainly, certainly not, the client cannot know]
      right: the client cannot know
      because: >-
        Here only the response was late. The version 2 shows that both puts were applied, and a watcher would have
        seen two orders. After a timeout, a client must assume that the write may have happened.
    question: { ask: "Which version does orders/1 have after both puts?" }
    check:
      - once: { key: orders/1, value: tea, previous: tea }
        else: The put of orders/1 has not been applied twice.
      - once: { answered: "2" }
        else: Give the version after the first retry.
    hints: ['Look for the line `"Version"`. It counts the puts that were applied to this key.']
    solve:
      - fails: labctl ctl --endpoints {turtle3} --command-timeout 2s put orders/1 tea
      - until: { key: orders/1 }
      - labctl ctl --endpoints {turtle1} put orders/1 tea
      - labctl ctl --endpoints {turtle1} get orders/1 -w fields
      - answer: "2"
    alternative:
      - etcdctl --endpoints {turtle1} put orders/1 tea
      - etcdctl --endpoints {turtle2} put orders/1 tea
      - answer: "2"
    wrong: [answer: "1"]
  - name: once
    before: [labctl fault heal --all]
    check:
      - never: { key: orders/2, previous: cake }
        else: The order was applied twice.
      - once: { request: put, key: orders/2, guard: "orders/2 = 0", value: cake }
        else: No transaction has put cake into orders/2 on the condition that the key does not exist.
      - later: { request: put, key: orders/2, guard: "orders/2 = 0" }
        else: Now retry the same transaction.
    hints:
      - 'A key that does not exist has the create revision 0, so the condition is `create("orders/2") = "0"`.'
      - |
        These commands reach the goal:

        * `printf 'create("orders/2") = "0"\n\nput orders/2 cake\n\n\n' | etcdctl txn`
        * `printf 'create("orders/2") = "0"\n\nput orders/2 cake\n\n\n' | etcdctl txn`
    solve:
      - printf 'create("orders/2") = "0"\n\nput orders/2 cake\n\n\n' | etcdctl txn
      - printf 'create("orders/2") = "0"\n\nput orders/2 cake\n\n\n' | etcdctl txn
    alternative:
      - printf 'version("orders/2") = "0"\n\nput orders/2 cake\n\nget orders/2\n\n' | etcdctl txn
      - printf 'version("orders/2") = "0"\n\nput orders/2 cake\n\nget orders/2\n\n' | etcdctl txn
    wrong: [etcdctl get orders/2]
    near-miss:
      # The first attempt has the condition, but the retry does not.
      - printf 'create("orders/2") = "0"\n\nput orders/2 cake\n\n\n' | etcdctl txn
      - etcdctl put orders/2 cake
why: >-
  Revisions put all changes into one order, and etcd builds its history, its locks and its elections on that. A timeout
  says nothing about a write, so give every write that you may retry a condition that only its first attempt meets.
