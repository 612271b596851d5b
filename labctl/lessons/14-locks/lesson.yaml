title: The lock that protected nothing
goal: You can use a lock so that it protects something.
minutes: 15
after: verdict
learn:
  lease: { ran: ctl lease grant, said: "lease {} granted" }
  revision: { ran: ctl get lock, said: '"ModRevision" : {}' }
start: { nodes: 3, keys: { balance: 100 } }
steps:
  - name: take
    check:
      - once: { ran: ctl lease grant, exit: 0 }
        else: Ada has no lease yet.
      - later: { ran: ctl txn, said: SUCCESS, key: lock, value: ada }
        else: Ada has not taken the lock. Put the ID of her lease in the place of the word behind `--lease=`.
      - later: { read: lock, said: ModRevision }
        else: Read the lock with `-w fields` while Ada holds it. If her lease has run out, begin with a new one.
    hints:
      - After `lease grant`, `labctl lesson` shows the commands with the ID of your lease filled in.
      - A transaction has three parts, each ended by an empty line. They are the condition, what to do if it holds, and what to do if not.
    solve:
      - labctl ctl lease grant 12
      - run: labctl ctl txn
        input: "create(\"lock\") = \"0\"\n\nput lock ada --lease={lease}\n\n\n"
      - labctl ctl get lock -w fields
      - labctl ctl get balance
  - name: asleep
    predict:
      ask: Ada wakes up after her lock has gone to Bob. What becomes of her write?
      answers: [it is refused, it waits for the lock, it succeeds]
      right: it succeeds
      because: >-
        A lock is only a key, and a plain put does not look at it. The lock did all that it promised,
        and Bob's 50 are gone. Looking at the lock just before the write would not help, since Ada
        could fall asleep right between the two.
    check:
      - once: { key: lock, value: bob }
        else: Bob does not hold the lock. He gets it when Ada's lease has run out.
      - later: { write: ok, key: balance, value: 150 }
        else: Bob has not written his 150.
      - later: { write: ok, key: balance, value: 70 }
        else: Now let Ada wake up and write her 70.
    hints:
      - Bob's transaction prints FAILURE while Ada's lock is there. `labctl ctl lease timetolive {lease}` says how long that lasts.
    solve:
      - until: { key: lock, value: none }
      - run: labctl ctl txn
        input: "create(\"lock\") = \"0\"\n\nput lock bob\n\n\n"
      - labctl ctl put balance 150
      - labctl ctl put balance 70
  - name: fence
    predict:
      ask: Ada writes only if the lock still has her revision. What does the cluster answer?
      answers: [SUCCESS, FAILURE]
      right: FAILURE
      because: >-
        The comparison and the write are one entry of the log, so nothing can come between them.
        Ada learns that her lock is gone, takes it anew, and reads the balance again.
    check:
      - once: { key: balance, value: 150 }
        else: Put Bob's 150 back first.
      - later: { ran: ctl txn, said: FAILURE, key: balance, value: 150 }
        else: Let Ada try her write in a transaction that compares the revision of the lock.
    hints:
      - Ada's revision was {revision}. Bob's lock has a higher one.
    solve:
      - labctl ctl put balance 150
      - run: labctl ctl txn
        input: "mod(\"lock\") = \"{revision}\"\n\nput balance 70\n\n\n"
      - labctl ctl get balance
why: >-
  The holder of a lock can never be sure that it still holds it. So whoever takes the write must
  check, by a number that only grows: a fencing token. `etcdctl lock` and the client libraries make
  locks of leases and revisions just as you did, and need the same guard.
