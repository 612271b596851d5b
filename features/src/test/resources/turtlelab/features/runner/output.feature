# As in assertions.feature, each scenario fails at its last step.
Feature: Assertions on output across restarts, and on the values of keys

  Background:
    Given a healthy lab of 1 turtle

  Scenario: Text from before a script restarted the process
    * I start "mkdir $SCENARIO_DIR/once 2>&- && echo ERROR; sleep 600" as app
    * within 9 seconds the process app prints "ERROR"
    * this fault script is run:
      """
      at 0s: restart app
      at 0s: kill app
      at 0s: heal
      """
    * the process app has not printed "ERROR"

  Scenario: Text from before the last fault of a script
    * I start "trap 'echo ERROR; exit' TERM; echo up; sleep 600 & wait" as app
    * within 9 seconds the process app prints "up"
    * this fault script is run:
      """
      at 0s: stop app
      at 0s: delay app 1ms
      at 0s: heal
      """
    * the process app has not printed "ERROR" since the last fault

  Scenario: Text from before a step restarted the process
    * I start "mkdir $SCENARIO_DIR/once 2>&- && echo ERROR; sleep 600" as app
    * within 9 seconds the process app prints "ERROR"
    * the process app is restarted
    * the process app has not printed "ERROR"
    * within 100 ms the process app prints "ERROR"

  Scenario: A value that is not printed
    * Ada puts "k/1" = "one"
    * I start "echo one; sleep 600" as app
    * within 9 seconds the process app prints every value under "k/"
    * Ada puts "k/2" = "two"
    * within 100 ms the process app prints every value under "k/"

  Scenario: No value to print
    * I start "sleep 600" as app
    * within 100 ms the process app prints every value under "k/"

  Scenario: A watch on other keys
    * I start "etcdctl watch --prefix k/" as app
    * within 30 seconds the process app watches "k/"
    * within 100 ms the process app watches "other/"

  Scenario: A change that a silent connection holds back
    * I start "etcdctl watch --prefix k/; sleep 600" as app
    * within 30 seconds the process app watches "k/"
    * the keys under "k/" change during every outage
    * the watches of the process app break
    * within 30 seconds the process app catches up
    * the connections of the process app go silent
    * within 100 ms the process app catches up

  Scenario: A process that has ended cannot settle
    * I start "etcdctl watch --prefix k/" as app
    * the process app has settled for 1 second
    * the process app is killed
    * the process app has settled for 1 second

  Scenario: A leased key in another folder
    * I start "etcdctl lock l" as app
    * within 30 seconds the process app keeps a key under "l/" alive
    * within 100 ms the process app keeps a key under "other/" alive

  Scenario: Reads of other keys
    * I start "while :; do etcdctl get k/a; done" as app
    * within 60 seconds the process app reads "k/" repeatedly
    * within 100 ms the process app reads "other/" repeatedly

  Scenario: Writes to other keys
    * I start "while :; do etcdctl put k/a 1; done" as app
    * within 60 seconds the process app writes to "k/" repeatedly
    * within 100 ms the process app writes to "other/" repeatedly

  Scenario: A watch that ends at a compaction
    * I start "etcdctl put k/a 1; etcdctl watch --prefix k/; sleep 600" as app
    * within 30 seconds the process app watches "k/"
    * the keys under "k/" are written again during every outage
    * the watches of the process app break
    * within 30 seconds the process app gets every change under "k/"
    * the watches of the process app fall behind a compaction
    * within 1 second the process app gets every change under "k/"

  Scenario: A holder of a lock that ends after taking it again
    * I start "while :; do etcdctl lock --ttl 5 l; done" as app
    * within 30 seconds the process app keeps a key under "l/" alive
    * the leases of the process app expire
    * within 60 seconds the process app has its leased keys under "l/" again
    * the process app is killed
    * within 1 second the process app has its leased keys under "l/" again

  Scenario: A writer that ends after its retry
    * I start "while :; do etcdctl put k/a 1; done" as app
    * a write of the process app loses its response
    * within 30 seconds the process app goes on without applying its change twice
    * the process app is killed
    * within 1 second the process app goes on without applying its change twice

  Scenario: A reader that ends during the silence
    * I start "etcdctl watch w & while :; do etcdctl get k/a; done" as app
    * within 30 seconds the process app watches "w"
    * within 60 seconds the process app reads "k/" repeatedly
    * the connections of the process app go silent
    * within 60 seconds the process app reads current values under "k/"
    * the process app is killed
    * within 1 second the process app reads current values under "k/"

  Scenario: A reader that ends after its new login
    * authentication is enabled
    * I start "while :; do etcdctl get k/a; done" as app
    * the token of the process app becomes invalid
    * within 30 seconds the process app is served with a new token
    * the process app is killed
    * within 1 second the process app is served with a new token
