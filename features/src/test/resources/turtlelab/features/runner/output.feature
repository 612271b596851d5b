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
