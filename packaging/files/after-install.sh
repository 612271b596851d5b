#!/bin/sh
# The service is neither enabled nor started: all machines of a lab must be provisioned first.
/usr/lib/turtled/bin/account make
if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
