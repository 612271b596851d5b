#!/bin/sh
# Settings and data are kept. An upgrade restarts the node only if it is running.
if [ -d /run/systemd/system ]; then
    systemctl daemon-reload
    if [ "$1" -ge 1 ]; then systemctl --no-block try-restart turtled.service; fi
fi
