title: Users and roles
goal: You can turn on authentication, and limit an application to its own keys.
track: Operate etcd
minutes: 10
crash-detection: timeout
after: first-cluster
start:
  nodes: 3
  settings: { bcrypt-cost: 4 }       # each check logs in
  keys: { app/colour: red, billing/card: "1234" }
steps:
  - name: enable
    predict:
      ask: The user root exists. Can a client without a password still read?
      answers: ["yes", "no"]
      right: "yes"
      because: Users and roles have no effect until `auth enable`. So you can prepare them while the cluster is in use.
    check:
      - now: { denied: anonymous read billing/card }
        else: Clients without a login should be refused.
      - now: { allowed: "root:secret write billing/card" }
        else: The user root should have the password secret. `user passwd` changes it; if you are locked out, `labctl lesson retry`.
    hints: ["`auth enable` needs a user root with the role root."]
    solve:
      - etcdctl --endpoints {turtle1} user add root:secret
      - etcdctl --endpoints {turtle1} role add root
      - etcdctl --endpoints {turtle1} user grant-role root root
      - etcdctl --endpoints {turtle1} auth enable
    alternative:                     # etcdctl creates and grants the role itself
      - printf 'secret\n' | etcdctl --endpoints {turtle2} user add root --interactive=false
      - etcdctl --endpoints {turtle2} auth enable
    wrong: ["etcdctl --endpoints {turtle1} user add root:secret"]
    undo: ["etcdctl --endpoints {turtle1} user delete root"]
  - name: limit
    check:
      - now: { allowed: "alice:wonderland read app/colour" }
        else: alice, with the password wonderland, should be able to read under app/.
      - now: { allowed: "alice:wonderland read app/size" }
        else: alice should be able to read every key under app/.
      - now: { allowed: "alice:wonderland write app/size" }
        else: alice should be able to write every key under app/.
      - now: { denied: "alice:wonderland read billing/card" }
        else: alice should not be able to read other keys.
      - now: { denied: "alice:wonderland write billing/card" }
        else: alice should not be able to write other keys.
      - now: { denied: "alice:wonderland read apple-secrets" }
        else: alice should not be able to read apple-secrets, which is not under app/.
      - now: { denied: "alice:wonderland write apple-secrets" }
        else: alice should not be able to write apple-secrets, which is not under app/.
      - now: { denied: "alice:wonderland read app-config" }
        else: alice should not be able to read app-config, which is not under app/.
      - now: { denied: "alice:wonderland write app-config" }
        else: alice should not be able to write app-config, which is not under app/.
    hints:
      - Without `--prefix`, a permission covers only the one key `app/`.
      - |
        These commands reach the goal:

        * `etcdctl --user root:secret role add app`
        * `etcdctl --user root:secret role grant-permission app readwrite app/ --prefix`
        * `etcdctl --user root:secret user add alice:wonderland`
        * `etcdctl --user root:secret user grant-role alice app`
    solve:
      - etcdctl --user root:secret role add app
      - etcdctl --user root:secret role grant-permission app readwrite app/ --prefix
      - etcdctl --user root:secret user add alice:wonderland
      - etcdctl --user root:secret user grant-role alice app
    alternative:
      - etcdctl --endpoints {turtle2} --user root:secret user add alice:wonderland
      - etcdctl --endpoints {turtle2} --user root:secret role add shop
      - etcdctl --endpoints {turtle2} --user root:secret role grant-permission shop readwrite app/ app0
      - etcdctl --endpoints {turtle2} --user root:secret user grant-role alice shop
    wrong:
      - etcdctl --endpoints {turtle1} --user root:secret user add alice:wonderland
      - etcdctl --endpoints {turtle1} --user root:secret user grant-role alice root
    undo: ["etcdctl --endpoints {turtle1} --user root:secret user delete alice"]
    near-miss:
      # The prefix lacks its slash.
      - labctl ctl --endpoints {turtle1} --user root:secret role add app
      - labctl ctl --endpoints {turtle1} --user root:secret role grant-permission app readwrite app --prefix
      - labctl ctl --endpoints {turtle1} --user root:secret user add alice:wonderland
      - labctl ctl --endpoints {turtle1} --user root:secret user grant-role alice app
  - name: read-only
    check:
      - now: { denied: "alice:wonderland write app/size" }
        else: alice should no longer be able to write.
      - now: { denied: "alice:wonderland write app/colour" }
        else: alice should no longer be able to write any key.
      - now: { allowed: "alice:wonderland read app/colour" }
        else: alice should still be able to read under app/.
      - now: { allowed: "alice:wonderland read app/size" }
        else: alice should still be able to read every key under app/.
      - now: { denied: "alice:wonderland read apple-secrets" }
        else: alice should not be able to read other keys.
    hints:
      - A user has the permissions of all their roles together. Another role cannot take one away.
      - |
        This command reaches the goal:

        * `labctl ctl --endpoints {turtle1} --user root:secret role grant-permission app read app/ --prefix`
    solve:
      - labctl ctl --endpoints {turtle1} --user root:secret role grant-permission app read app/ --prefix
    alternative:
      - etcdctl --endpoints {turtle1} --user root:secret user revoke-role alice shop
    wrong:
      - etcdctl --endpoints {turtle1} --user root:secret role add viewer
      - etcdctl --endpoints {turtle1} --user root:secret role grant-permission viewer read app/ --prefix
      - etcdctl --endpoints {turtle1} --user root:secret user grant-role alice viewer
    near-miss:
      # The new grant lacks its slash.
      - labctl ctl --endpoints {turtle1} --user root:secret role revoke-permission app app/ --prefix
      - labctl ctl --endpoints {turtle1} --user root:secret role grant-permission app read app --prefix
why: >-
  Give each application a prefix and a role. Use TLS as well: without it, passwords travel in plain text,
  and the peer port is open. `/health` and `/metrics` never ask for a user.
