title: Locks and fencing tokens
goal: You can protect writes with a lock and a fencing token.
track: Failures and consistency
minutes: 15
crash-detection: timeout
after: verdict
learn:
  lease: { lease: longest }
  revision: { revision-of: lock, when: { key: lock, value: ada } }
start: { nodes: 3, keys: { balance: 100 } }
steps:
  - name: take
    check:
      - once: { key: lock, value: ada, leased: true }
        else: The key lock should have the value ada, and her lease. If the lease has expired, begin with a new one.
      - once: { request: put, key: lock, guard: "lock = 0", result: ok, value: ada }
        else: Take the lock in a transaction that requires it to be absent. Otherwise you could steal it.
    hints:
      - After `lease grant`, `labctl lesson` shows the commands with the ID of your lease filled in.
      - A transaction has three parts, each ended by an empty line. They are the condition, what to do if it holds, and what to do if not.
    solve:
      - labctl ctl lease grant 20
      - run: labctl ctl txn
        input: "create(\"lock\") = \"0\"\n\nput lock ada --lease={lease}\n\n\n"
      - labctl ctl get lock -w fields
      - labctl ctl get balance
    alternative:
      - etcdctl lease grant 600
      - printf 'version("lock") = "0"\n\nput lock ada --lease={lease}\n\n\n' | etcdctl txn
      - etcdctl get lock -w json
    wrong: [etcdctl put lock ada]
    undo: [etcdctl del lock]
    near-miss:
      # The transaction has no condition.
      - labctl ctl lease grant 600
      - printf '\nput lock ada --lease={lease}\n\n\n' | labctl ctl txn
  - name: asleep
    predict:
      ask: Ada resumes after her lock has gone to Bob. What becomes of her write?
      answers: [it is refused, it waits for the lock, it succeeds]
      right: it succeeds
      because: >-
        A lock is only a key, and a plain put does not look at it. The lock worked, yet Bob's 50 are
        gone: a lost update. Checking the lock just before the write would not help, since Ada could
        pause between the two.
    check:
      - now: { key: lock, value: bob }
        else: Bob does not hold the lock. He gets it when Ada's lease has expired.
      - once: { request: put, key: lock, guard: "lock = 0", result: ok, value: bob }
        else: Bob has overwritten the lock. Delete it, and take it in a transaction that requires it to be absent.
      - now: { key: balance, value: 70, previous: 150, written-since: lock }
        else: Now that Bob holds the lock, let him write his 150, and then Ada her 70.
    hints:
      - Bob's transaction prints FAILURE while Ada's lock is there. `labctl ctl lease timetolive {lease}` says how long that lasts.
    solve:
      - until: { key: lock, value: none }
      - run: labctl ctl txn
        input: "create(\"lock\") = \"0\"\n\nput lock bob\n\n\n"
      - labctl ctl put balance 150
      - labctl ctl put balance 70
    alternative:
      - etcdctl lease revoke {lease}
      - printf 'version("lock") = "0"\n\nput lock bob\nput balance 150\n\n\n' | etcdctl txn
      - etcdctl put balance 70
    wrong: [etcdctl put balance 70]
    near-miss:
      # Bob writes before he has the lock.
      - labctl ctl put balance 150
      - labctl ctl put balance 70
      - labctl ctl del lock
      - printf 'create("lock") = "0"\n\nput lock bob\n\n\n' | labctl ctl txn
  - name: fence
    predict:
      ask: Ada writes only if the lock still has her revision. What does the cluster answer?
      answers: [SUCCESS, FAILURE]
      right: FAILURE
      because: >-
        The comparison and the write are one Raft log entry, so they are atomic: nothing can come
        between them. Ada learns that her lock is gone, acquires it again, and reads the balance again.
    check:
      - once: { key: balance, value: 150 }
        else: Put Bob's 150 back first.
      - once: { request: put, key: balance, guard: "lock = {revision}", result: ok, value: 150 }
        else: Let Ada write the balance in a transaction that compares the revision of lock with her token, {revision}.
    hints:
      - Ada's revision was {revision}. Bob's lock has a higher one.
      - |
        These commands reach the goal:

        * `labctl ctl put balance 150`
        * `printf 'mod("lock") = "{revision}"\n\nput balance 70\n\n\n' | labctl ctl txn`
        * `labctl ctl get balance`
    solve:
      - labctl ctl put balance 150
      - printf 'mod("lock") = "{revision}"\n\nput balance 70\n\n\n' | labctl ctl txn
      - labctl ctl get balance
    alternative:
      - etcdctl put balance 150
      - printf 'create("lock") = "{revision}"\n\nput balance 70\n\nget lock\n\n' | etcdctl txn
    wrong:                           # also prints FAILURE, but fences nothing
      - etcdctl put balance 150
      - printf 'value("nonsense") = "x"\n\nput balance 70\n\n\n' | etcdctl txn
    near-miss:
      # Ada checks only that somebody holds the lock.
      - labctl ctl put balance 150
      - printf 'mod("lock") > "0"\n\nput balance 70\n\n\n' | labctl ctl txn
why: >-
  The holder of a lock can never be sure that it still holds it. So the system that accepts the write
  must check a fencing token. `etcdctl lock` and the client libraries build locks from leases and
  revisions just as you did, and need the same guard.
