"""Server 2 is elected without the entry that servers 0 and 1 have committed."""

import json
import time
from collections import namedtuple
from enum import Enum

Role = Enum("Role", "FOLLOWER CANDIDATE LEADER")
Entry = namedtuple("Entry", "term command")
Raft = namedtuple("Raft", "id current_term voted_for commit_index role log")

# TRACE

full = [Entry(1, 'x="3"')]
for number in range(3):
    trace(Raft(number, 0, None, 0, Role.FOLLOWER, []), "InitState")
for server in [
    Raft(0, 1, 0, 0, Role.LEADER, full),
    Raft(1, 1, 0, 0, Role.FOLLOWER, full),
    Raft(0, 1, 0, 1, Role.LEADER, full),
    Raft(2, 2, 2, 0, Role.CANDIDATE, []),
    Raft(1, 2, 2, 0, Role.FOLLOWER, full),
    Raft(2, 2, 2, 0, Role.LEADER, []),
]:
    trace(server, "State")
