# Each scenario uses an assertion twice: where it is true, and as its last step where it is false.
Feature: Every assertion can fail

Rule: One node is enough

  Background:
    Given a healthy lab of 1 turtle

  Scenario: A wrong value
    * Ada puts "k" = "v"
    * Ada reads "k" = "v"
    * Ada reads "k" = "w"

  Scenario: A key that exists
    * Ada reads no "k"
    * Ada puts "k" = "v"
    * Ada reads no "k"

  Scenario: A key that does not last
    * Ada puts "k" = "v"
    * for 3 seconds the key "k" exists
    * Ada has put "k" = "v" under a lease of 8 seconds
    * for 30 seconds the key "k" exists

  Scenario: A read that comes too late
    * Ada puts "k" = "v"
    * within 9 seconds Ada reads "k" = "v"
    * the fault "delay all 300ms --clients" is injected
    * within 500 ms Ada reads "k" = "v"

  Scenario: A key that stays
    * within 9 seconds Ada reads no "k"
    * Ada puts "k" = "v"
    * within 100 ms Ada reads no "k"

  Scenario: A wrong value at a node
    * Ada puts "k" = "v"
    * Ada reads "k" = "v" at turtle1
    * Ada reads "k" = "w" at turtle1

  Scenario: A value that does not come
    * Ada puts "k" = "v"
    * within 9 seconds Ada reads "k" = "v" at turtle1
    * within 100 ms Ada reads "k" = "w" at turtle1

  Scenario: A wrong serializable read
    * Ada puts "k" = "v"
    * a serializable read by Ada at turtle1 returns "k" = "v"
    * a serializable read by Ada at turtle1 returns "k" = "w"

  Scenario: A put that comes too late
    * within 9 seconds a put of "k" = "v" by Ada is acknowledged
    * the fault "delay all 300ms --clients" is injected
    * within 500 ms a put of "k" = "v" by Ada is acknowledged

  Scenario: A client without a read
    * Ada reads no "k"
    * the read of Ada did not return "red"
    * the read of Bob did not return "red"

  Scenario: A read that returned it
    * Ada puts "k" = "red"
    * Ada reads "k" = "red"
    * the read of Ada did not return "red"

  Scenario: A lost put under a lease
    * Ada has put "k" = "v" under a lease of 600 seconds
    * within 9 seconds everything that Ada put is readable at every turtle
    * Bob deletes "k"
    * within 100 ms everything that Ada put is readable at every turtle

  Scenario: A put whose value has changed
    * Ada puts "k" = "v"
    * within 9 seconds everything that Ada put is readable at every turtle
    * Bob puts "k" = "w"
    * within 100 ms everything that Ada put is readable at every turtle

  Scenario: Other advice
    * turtle1 is stopped
    * within 9 seconds labctl status advises "labctl up"
    * within 100 ms labctl status advises "labctl replace turtle1"

  Scenario: A client without puts
    * Ada puts "k" = "v"
    * within 9 seconds everything that Ada put is readable at turtle1
    * within 9 seconds everything that Bob put is readable at turtle1

  Scenario: An acknowledged put under a lease
    * Ada has put "k" = "v" under a lease of 600 seconds
    * "k" was not acknowledged to Ada

  Scenario: A failed transaction
    * Ada puts "k" = "v" if it does not exist
    * the transaction of Ada succeeded
    * Ada puts "k" = "v" if it does not exist
    * the transaction of Ada succeeded

  Scenario: A successful transaction
    * Ada puts "k" = "v" if its value is "u"
    * the transaction of Ada failed
    * Ada puts "k" = "v" if it does not exist
    * the transaction of Ada failed

  Scenario: A misspelt client
    * billing puts "k" = "v" if its value is "u"
    * "k" was not acknowledged to billing
    * "k" was not acknowledged to biling

  Scenario: Events that were not watched
    * Ada watches everything under "a/"
    * Bob puts "a/1" = "v"
    * within 9 seconds Ada has received every put under "a/", once and in order
    * Bob puts 2 keys under "b/"
    * within 100 ms Ada has received every put under "b/", once and in order

  Scenario: Keys that never existed
    * Ada has put "a" and "b" under a lease of 600 seconds
    * Ada revokes the lease
    * within 9 seconds "a" and "b" are gone together
    * within 9 seconds "c" and "d" are gone together

  Scenario: No read during the time
    * Ada has put "a" and "b" under a lease of 600 seconds
    * for 2 seconds "a" and "b" exist
    * turtle1 is paused
    * for 1 second "a" and "b" exist

  Scenario: A lock that was released
    * Ada requests the lock "l"
    * within 20 seconds Ada holds the lock
    * Ada releases the lock
    * within 9 seconds Ada holds the lock

  Scenario: A lock that is granted
    * Ada holds the lock "l"
    * Bob waits for the lock "l"
    * for 100 ms Bob does not acquire the lock
    * Ada releases the lock
    * for 20 seconds Bob does not acquire the lock

  Scenario: A wrong number of voters
    * the cluster has 1 voting members
    * the cluster has 2 voting members

  Scenario: Writes that do not succeed
    * within 9 seconds writes succeed
    * turtle1 is paused
    * within 100 ms writes succeed

  Scenario: Writes that succeed
    * turtle1 is paused
    * writes fail
    * the lab is healed
    * writes fail

  Scenario: Writes that keep succeeding
    * turtle1 is paused
    * within 9 seconds writes fail
    * the lab is healed
    * within 100 ms writes fail

  Scenario: A paused node now
    * every turtle is healthy
    * turtle1 is paused
    * every turtle is healthy

  Scenario: A paused node
    * within 9 seconds every turtle is healthy
    * turtle1 is paused
    * within 100 ms every turtle is healthy

  Scenario: A paused node by name
    * within 9 seconds turtle1 is healthy
    * turtle1 is paused
    * within 100 ms turtle1 is healthy

  Scenario: A wrong health report
    * within 20 seconds the health check reports "cluster is healthy"
    * turtle1 is killed
    * within 100 ms the health check reports "cluster is healthy"

  Scenario: A wrong v2 health report
    * within 20 seconds the v2 health check reports "cluster is healthy"
    * within 100 ms the v2 health check reports "cluster is degraded"

  Scenario: A misspelt node
    * turtle1 is killed
    * within 9 seconds turtle1 has exited
    * within 9 seconds turtel1 has exited

  Scenario: Text that is not in the log
    * turtle1 is killed
    * its log contains "listening for peers"
    * its log contains "no such line"

  Scenario: A watch that is not compacted
    * Bob puts 3 keys under "a/"
    * the history is compacted
    * Ada watches everything under "a/" from the start of the scenario
    * within 9 seconds the watch of Ada fails because of compaction
    * Bob watches everything under "a/"
    * within 100 ms the watch of Bob fails because of compaction

  Scenario: An allowed put
    * a user "ada" with the password "pw"
    * the user "ada" may write keys under "a/"
    * authentication is enabled
    * Ada logs in as "ada" with the password "pw"
    * Ada is denied a put of "b/1"
    * Ada is denied a put of "a/1"

  Scenario: An allowed read
    * a user "ada" with the password "pw"
    * the user "ada" may read keys under "a/"
    * authentication is enabled
    * Ada logs in as "ada" with the password "pw"
    * Ada is denied a read of "b/1"
    * Ada is denied a read of "a/1"

  Scenario: A wrong v2 event
    * Ada watches the v2 key "/k" at turtle1
    * Bob sets the v2 key "/k" = "v" at turtle1
    * within 9 seconds the v2 watch of Ada returns "v"
    * within 9 seconds the v2 watch of Ada returns "w"

  Scenario: A wrong v2 response
    * Ada sets the v2 key "/k" = "v" at turtle1
    * the v2 response to Ada is "done"
    * the v2 response to Bob is "done"

  Scenario: A v2 read that fails
    * within 9 seconds Ada finds no v2 key "/k/x" at turtle1
    * Ada sets the v2 key "/k" = "v" at turtle1
    * within 100 ms Ada finds no v2 key "/k" at turtle1

  Scenario: A missing v2 directory
    * Ada adds "v" to the v2 directory "/d" at turtle1
    * Ada lists "v" in the v2 directory "/d" at turtle1
    * Ada lists "" in the v2 directory "/e" at turtle1

  Scenario: A command that fails
    * I run "true"
    * the command succeeds
    * I run "false"
    * the command succeeds

  Scenario: A command that does not exist
    * I run "false"
    * the command fails
    * I run "./no-such-program"
    * the command fails

  Scenario: A wrong exit code
    * I run "exit 3"
    * the command exits with 3
    * the command exits with 4

  Scenario: Missing output
    * I run "echo a"
    * its output contains "a"
    * its output contains "b"

  Scenario: Unwanted output
    * I run "echo a"
    * its output does not contain "b"
    * its output does not contain "a"

  Scenario: A command that never succeeds
    * within 9 seconds the command "test -e once || ! touch once" succeeds
    * within 500 ms the command "false" succeeds

  Scenario: A program that cannot be started
    * I start "./no-such-program" as app

  Scenario: A claim about a process
    * I start "sleep 600" as worker
    * worker has put "workers/1" = "up"

  Scenario: A dead process
    * I start "sleep 600" as app
    * the process app is running
    * the process app is killed
    * the process app is running

  Scenario: A wrong exit code of a process
    * I start "exit 3" as app
    * within 9 seconds the process app exits with 3
    * within 9 seconds the process app exits with 4

  Scenario: Text that is not printed
    * I start "echo a a; sleep 600" as app
    * within 9 seconds the process app prints "a a"
    * within 100 ms the process app prints "b"

  Scenario: Text that is printed too rarely
    * I start "echo a a; sleep 600" as app
    * within 9 seconds the process app prints "a a"
    * within 9 seconds the process app prints "a" 2 times
    * within 100 ms the process app prints "a" 3 times

  Scenario: A line that does not match
    * I start "echo a a; sleep 600" as app
    * within 9 seconds the process app prints "a a"
    * within 9 seconds the process app prints a line matching "^a a$"
    * within 100 ms the process app prints a line matching "^a$"

  Scenario: Text that was printed
    * I start "echo a a; sleep 600" as app
    * within 9 seconds the process app prints "a a"
    * the process app has not printed "b"
    * the process app has not printed "a"

  Scenario: A process that is silent because it is dead
    * I start "echo a a; sleep 600" as app
    * within 9 seconds the process app prints "a a"
    * for 100 ms the process app does not print "a"
    * the process app is killed
    * for 100 ms the process app does not print "a"

  Scenario: Two processes in one state
    * I start "echo a a; sleep 600" as app
    * within 9 seconds the process app prints "a a"
    * I start "echo a; echo b; sleep 600" as other
    * within 9 seconds the process other prints "b"
    * within 9 seconds exactly one of the processes app and other last printed "a" rather than "b"
    * within 100 ms exactly one of the processes app and other last printed "a" rather than "c"

  Scenario: Text from before the fault
    * I start "echo a a; sleep 600" as app
    * within 9 seconds the process app prints "a a"
    * the process app is restarted
    * within 9 seconds the process app prints "a" since the last fault
    * the process app is paused
    * within 100 ms the process app prints "a" since the last fault

  Scenario: A count from before the fault
    * I start "echo a a; sleep 600" as app
    * within 9 seconds the process app prints "a a"
    * the process app is restarted
    * within 9 seconds the process app prints "a" 2 times since the last fault
    * the process app is paused
    * within 100 ms the process app prints "a" 2 times since the last fault

  Scenario: A match from before the fault
    * I start "echo a a; sleep 600" as app
    * within 9 seconds the process app prints "a a"
    * the process app is restarted
    * within 9 seconds the process app prints a line matching "a+" since the last fault
    * the process app is paused
    * within 100 ms the process app prints a line matching "a+" since the last fault

  Scenario: Text since the fault
    * I start "echo a a; sleep 600" as app
    * within 9 seconds the process app prints "a a"
    * the process app is paused
    * the process app has not printed "a" since the last fault
    * the process app is restarted
    * within 9 seconds the process app prints "a"
    * the process app has not printed "a" since the last fault

  Scenario: A process that bypasses its endpoints
    * I start 'ETCDCTL_ENDPOINTS=$(etcdctl member list | cut -d" " -f5 | tr -d ,) etcdctl watch --rev 1 k' as app
    * Ada puts "k" = "seen"
    * within 30 seconds the process app prints "seen"
    * the process app is cut off from the cluster

  Scenario: A history that was not recorded
    * the history is linearizable

Rule: Elections need three

  Background:
    Given a healthy lab of 3 turtles

  Scenario: A node that has recovered
    * the fault "isolate turtle1" is injected
    * within 20 seconds turtle1 is unhealthy
    * the lab is healed
    * within 100 ms turtle1 is unhealthy

  Scenario: A leader that stays
    * the fault "isolate leader" is injected
    * within 20 seconds the old leader has stepped down
    * the lab is healed
    * the fault "delay all 1ms" is injected
    * within 100 ms the old leader has stepped down

  Scenario: No new leader
    * the leader is paused
    * within 20 seconds the others agree on a new leader
    * the lab is healed
    * the fault "delay all 1ms" is injected
    * within 100 ms the others agree on a new leader

  Scenario: An outage of the workload
    * a background workload is running
    * I run "labctl stop turtle1 turtle2; etcdctl --command-timeout 3s put a b; labctl up"
    * the longest outage of the workload is at most 300 seconds
    * the longest outage of the workload is at most 1 second
