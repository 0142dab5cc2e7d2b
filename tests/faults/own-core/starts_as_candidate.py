"""assets/cores/raft.py, but it answers a start with a term by saying that it is a candidate."""
import json
import subprocess
import sys
from pathlib import Path

RAFT = Path(__file__).resolve().parents[3] / "assets" / "cores" / "raft.py"

core = subprocess.Popen([sys.executable, RAFT], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)
for line in sys.stdin:
    core.stdin.write(line)
    answer, call = json.loads(core.stdout.readline()), json.loads(line)
    if call["call"] == "start" and call["hard_state"]["term"] > 0:
        answer.setdefault("status", {})["role"] = 1
    print(json.dumps(answer), flush=True)
