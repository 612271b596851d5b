title: Did it keep its word?
goal: You can read whether a history is linearizable, and find the answer that lies.
minutes: 10
after: lost-majority
learn:
  liar: { ran: check, said: "that got revision ... * line ... * line {}," }
start: { nodes: 3 }
steps:
  - name: kept
    predict:
      ask: During the partition some requests get no answer. Does that break a promise?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        The cluster never promised to answer always, only never to answer wrongly. A request without
        an answer may have happened or not, and the judge allows for both.
    check:
      - once: { ran: check --faults, said: "Verdict: kept" }
        else: No check with faults has ended with the verdict kept.
    hints:
      - On a busy machine only the last promise, about writing soon again, may fail. Try once more, with a higher `--recovery`.
    solve:
      - labctl check --faults split-brain --recovery 10s --history {scratch}/kept.jsonl
  - name: broken
    predict:
      ask: Some reads get an old answer. Does the guarantee "Read consistency" (every response matches the data at its revision) hold?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        Each answer alone is plausible, since the store once was just so. The lie shows only beside
        another answer and the clock. That is why such bugs survive ordinary tests.
    check:
      - once: { ran: check --sin stale-read, said: that got revision }
        else: No check has caught a stale read yet. Run the one with `--sin stale-read`, for longer if need be.
    hints:
      - A broken verdict ends with exit code 7. Here that is what you want.
    solve:
      - fails: labctl check --for 4s --sin stale-read --history {scratch}/broken.jsonl
  - name: the-liar
    check:
      - now: { key: liar }
        else: There is no key liar yet.
      - now: { key: liar, value: "{liar}" }
        else: That is not the line of the read that lies. Take the first broken promise of your latest check.
    hints:
      - Two lines begin with a star. Which of them began later, and yet shows the lower revision?
      - It is line {liar}.
    solve:
      - labctl ctl put liar {liar}
why: >-
  A history is linearizable if each operation can be given one instant between its question and its
  answer, so that all of them make sense in that order. Whatever begins after an answer must know at
  least as much. `labctl check --endpoints` asks that of any etcd, also of yours.
