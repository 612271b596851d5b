# Each scenario uses an assertion twice: where it is true, and as its last step where it is false.
Feature: Every invariant and every count of keys can fail

  Background:
    Given a healthy lab of 1 turtle

  Scenario: An overlap that is over
    * I start "echo up; echo down; sleep 600" as app
    * within 9 seconds the process app prints "down"
    * I start "echo up; sleep 600" as other
    * within 9 seconds the process other prints "up"
    * the process app is killed
    * no two of the processes app and other were ever between "up" and "down"
    * no two of the processes app and other were ever between "up" and "gone"

  Scenario: A state that nobody entered
    * I start "echo up; echo down; sleep 600" as app
    * within 9 seconds the process app prints "down"
    * I start "echo up; sleep 600" as other
    * within 9 seconds the process other prints "up"
    * no two of the processes app and other were ever between "up" and "down"
    * no two of the processes app and other were ever between "leading" and "down"

  Scenario: A second process in the state
    * I start "echo up; echo down; sleep 600" as app
    * within 9 seconds the process app prints "down"
    * I start "echo up; sleep 600" as other
    * within 9 seconds the process other prints "up"
    * for 300 ms exactly one of the processes app and other last printed "up" rather than "down"
    * for 300 ms exactly one of the processes app and other last printed "up" rather than "gone"

  Scenario: Lines in the other order
    * I start "echo up; echo down; sleep 600" as app
    * within 9 seconds the process app prints "down"
    * I start "echo up; sleep 600" as other
    * within 9 seconds the process other prints "up"
    * the process app printed "down" before the process other printed "up"
    * the process other printed "up" before the process app printed "down"

  Scenario: An order from before the fault
    * I start "echo up; echo down; sleep 600" as app
    * within 9 seconds the process app prints "down"
    * I start "echo up; sleep 600" as other
    * within 9 seconds the process other prints "up"
    * the process app is restarted
    * within 9 seconds the process app prints "down"
    * the process app printed "up" before the process app printed "down" since the last fault
    * the process other printed "up" before the process app printed "down" since the last fault

  Scenario: A background check that failed once
    * I keep checking '! rm "$SCENARIO_DIR/bad"' in the background
    * the background check always succeeded
    * I run 'touch "$SCENARIO_DIR/bad"'
    * within 9 seconds the command 'test ! -e "$SCENARIO_DIR/bad"' succeeds
    * the background check always succeeded

  Scenario: A command that succeeds only at first
    * for 300 ms the command "true" succeeds
    * for 20 seconds the command 'mkdir "$SCENARIO_DIR/once"' succeeds

  Scenario: A missing key
    * Ada puts "k/1" = ""
    * the key "k/1" exists
    * the key "k/" exists

  Scenario: A wrong number of keys
    * Ada puts 2 keys under "k/"
    * there are 2 keys under "k/"
    * there are no keys under "k/"

  Scenario: A missing key that stays so
    * Ada puts "k/1" = ""
    * within 9 seconds the key "k/1" exists
    * within 100 ms the key "k/" exists

  Scenario: A wrong number of keys that stays so
    * Ada puts 2 keys under "k/"
    * within 9 seconds there are 2 keys under "k/"
    * within 100 ms there are no keys under "k/"
