title: Watches and compaction
goal: You can resume a watch without missing a change, and recover when its revision is compacted.
track: Operate etcd
minutes: 10
crash-detection: timeout
after: quota
start:
  nodes: 3
  leader: turtle1
  keys: { price: "10" }
steps:
  - name: follow
    question: { ask: "At which revision did price become 11?" }
    check:
      - once: { key: price, value: "11" }
        else: Set price to 11.
      - once: { answered: "{eleven}" }
        else: Give the revision of that change. An event has it as its ModRevision.
    hints: ["`get price -w fields` shows it too."]
    solve:
      - background: etcdctl --endpoints {turtle2} watch price --rev 2 -w fields
      - etcdctl --endpoints {turtle1} put price 11
      - answer: "{eleven}"
    alternative:
      - etcdctl --endpoints {turtle3} put price 11 -w json
      - answer: "{eleven}"
    wrong:
      - answer: "2"
  - name: resume
    before:
      - labctl ctl put price 12
      - labctl ctl put price 13
      - labctl ctl put price 14
    predict:
      ask: The client watches again, without naming a revision. Does it learn of the changes that it missed?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        A watch begins now unless it names a revision. A client therefore keeps the revision of its last event,
        and resumes at the next one.
    question: { ask: "Which value did price have right after 11?" }
    check:
      - once: { answered: "12" }
        else: Name the first value that the client has missed.
    hints: ["The watch prints every change from that revision on, in order."]
    solve:
      - background: etcdctl --endpoints {turtle3} watch price --rev {eleven}
      - answer: "12"
    alternative:
      - etcdctl --endpoints {turtle1} get price --rev 4
      - answer: "12"
    wrong:
      - answer: "14"
  - name: compact
    predict:
      ask: What does a watch get that resumes at a compacted revision?
      answers: [the changes that are left, only the latest value, an error]
      right: an error
      because: >-
        The server cancels the watch with "required revision has been compacted". It never skips changes
        silently.
    check:
      - now: { compacted: 4 }
        else: The missed changes are still there. Compact up to the current revision.
    hints: ["The current revision is {store-revision}."]
    solve:
      - etcdctl --endpoints {turtle1} compaction {store-revision}
      - background: etcdctl --endpoints {turtle1} watch price --rev {eleven}
    alternative:
      - etcdctl --endpoints {turtle2} compaction --physical {store-revision}
    wrong:
      - etcdctl --endpoints {turtle1} compaction 2
    near-miss:
      # The compaction ends before the missed changes.
      - labctl ctl --endpoints {turtle1} compaction {eleven}
  - name: recover
    before: [labctl ctl put other 1]
    question: { ask: "What is the revision in the header of your read? The new watch begins one after it." }
    check:
      - once: { request: get, key: price, result: ok }
        else: Read the current price.
      - once: { answered: "{store-revision}" }
        else: Give the revision of the store, not the ModRevision of the key.
    hints: ['Look for the line `"Revision"`.']
    solve:
      - etcdctl --endpoints {turtle1} get price -w fields
      - answer: "{store-revision}"
    alternative:
      - etcdctl --endpoints {turtle2} get p --prefix -w json
      - answer: "{store-revision}"
    wrong:
      - etcdctl --endpoints {turtle1} get price
      - answer: "{eleven}"
learn:
  eleven: { revision-of: price, when: { key: price, value: "11" } }
why: >-
  Read, then watch from the revision after the read's, and after a lost connection resume behind the last event.
  If that revision is compacted, read again. Kubernetes calls this "list and watch", and its error 410 Gone.
