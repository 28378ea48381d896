#!/bin/sh
# ipmi_sim calls this with "get power", "set power 0" and the like, in the directory of its BMC. devices.py answers.
echo "$*" | socat -t 5 - UNIX-CONNECT:chassis
