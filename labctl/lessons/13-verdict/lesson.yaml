title: Did it keep its word?
goal: You can tell whether a history is linearizable, and find a stale read.
track: Failures and consistency
minutes: 10
crash-detection: timeout
after: lost-majority
# The checker is this lesson's subject, so its verdict is what the first two steps grade.
learn:
  liar: { ran: check, said: "that got revision ... * line ... * line {}," }
start: { nodes: 3 }
steps:
  - name: partition
    predict:
      ask: During the partition some requests time out. Does that violate a guarantee?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        The cluster guarantees consistency (correct responses), not availability (a response to every
        request). A request that timed out is indeterminate: the checker allows that it was applied, or
        not.
    check:
      - once: { ran: check, said: "Verdict: kept", term: higher }
        else: No check whose faults caused an election has ended with the verdict kept.
    hints:
      - On a busy machine only the last guarantee, recovery time, may fail. Try once more, with a higher `--recovery`.
    solve:
      - labctl check --faults split-brain --recovery 10s --history {scratch}/kept.jsonl
    alternative:
      - labctl check --faults=split-brain --clients 3 --recovery 15s
    wrong: [labctl check --for 2s --clients 2]
  - name: broken
    predict:
      ask: Some reads return stale data. Does the guarantee "Read consistency" (every response matches the data at its revision) hold?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        Each response matches an earlier state of the store. The violation shows only in the real-time
        order of two operations. That is why such bugs survive ordinary tests.
    check:
      - once: { ran: check, said: that got revision }
        else: No check has caught a stale read yet. Run the one with `--inject-anomaly stale-read`, for longer if need be.
    hints:
      - A broken verdict ends with exit code 7. Here that is what you want.
    solve:
      - fails: labctl check --for 4s --inject-anomaly stale-read --history {scratch}/broken.jsonl
    alternative:
      - fails: labctl check --inject-anomaly=stale-read --for 6s
    wrong: [labctl check --for 2s --clients 2]
  - name: the-liar
    question: { ask: "In which line of the history is the stale read?" }
    check:
      - once: { answered: "{liar}" }
        else: Give the line of the stale read in the first violation of your latest check.
    hints:
      - Two lines begin with a star. Which of them began later, and yet shows the lower revision?
      - It is line {liar}.
    solve: [answer: "{liar}"]
    alternative:
      - fails: labctl check --for 4s --inject-anomaly stale-read
      - answer: "{liar}"
    wrong: [answer: "1"]
why: >-
  A history is linearizable if each operation can be given one instant between its request and its
  response, so that all results are correct in that order. A read therefore never returns data older
  than a completed write. `labctl check --endpoints` tests this on any etcd cluster.
