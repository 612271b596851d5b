title: Find a client's bug with a feature
goal: You can write a Cucumber feature that shows a bug in a client's recovery, and prove its fix.
track: Failures and consistency
minutes: 20
crash-detection: timeout
after: watch
start:
  nodes: 1
  keys: { config/colour: red }
steps:
  - name: feature
    predict:
      ask: The client begins a new watch whenever its watch ends. Can it miss a change?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        A new watch begins at the current revision. etcdctl resumes a broken watch by itself, but it exits when the
        revision that it needs is compacted. The loop then skips everything that has happened meanwhile.
    question: { ask: "After which outage does the client miss changes?", choices: [a break, a compaction, both] }
    check:
      - once: { answered: a compaction }
        else: Name the outage of the scenario that fails.
    hints:
      - Each row of the examples is one scenario. The lines with `>` say what the client has never received.
      - |
        If you have only a browser, read these lines of the run. The first scenario passes, and the second fails:

        ```text
        app recovered from `break-watches app` on its watch config/*
        Error: watch is canceled by the server
        watch config/* from now
        Failed: It catches up when its watches fall behind a compaction
        ```
    solve: [answer: a compaction]
    alternative: [answer: A Compaction]
    wrong: [answer: a break]
  - name: repair
    before:
      - labctl ctl put config/colour blue
      - labctl ctl put other 1
    question: { ask: "In this lab, at which revision is the listing of config/? The watch begins one after it." }
    check:
      - once: { request: get, key: config/colour, result: ok }
        else: The keys under config/ have not been listed in this lab.
      - once: { answered: "{store-revision}" }
        else: Give the revision in the header of the listing, not that of a key.
    hints:
      - 'With `-w fields`, the header has the line `"Revision"`.'
      - |
        This client passes both scenarios:

        ```text
        while true; do
          revision=$(etcdctl get --prefix config/ -w fields | sed -n 's/^"Revision" : //p')
          etcdctl watch --prefix config/ --rev $((revision + 1))
        done
        ```
    solve:
      - etcdctl get config/ --prefix -w fields
      - answer: "{store-revision}"
    alternative:
      - etcdctl get config/ --prefix -w json
      - answer: "{store-revision}"
    wrong:
      - etcdctl get config/ --prefix
      - answer: "3"
why: >-
  A healthy cluster never runs a client's recovery code, so only an outage tests it. Keep the feature beside your
  program, and run it in CI. `labctl test --program COMMAND` writes such a feature for any client.
