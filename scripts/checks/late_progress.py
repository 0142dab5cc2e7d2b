"""Runs a campaign, and counts apart the two ways in which a correct Raft can elect no leader in time (docs/checks.md).

    late_progress.py COUNT COMMAND...

It passes the command's output on, and ends with its exit status. But it ends with 0 if all COUNT seeds were played, all failures
have one of the two causes, and these stay within the rate.
"""

import re
import signal
import subprocess
import sys
from collections import Counter

# Both causes together may fail one seed in so many. A shorter campaign may have no failure at all.
SEEDS_FOR_EACH = 4000

_NO_LEADER = r"seed \d+: liveness at tick [\d.]+, event \d+: for [\d.]+ ticks [^;]*, a majority, heard each other, and none of them led; "
# The endings are those of LivenessChecks::with_cause.
CAUSES = {
    "split votes": re.compile(_NO_LEADER + r"the votes split in \d+ terms, which is rare if timeouts are random"),
    "a change of members that is not applied": re.compile(
        _NO_LEADER + r"n\d has their newest log, but has not applied the last change of members"),
}
SUMMARY = re.compile(r"(\d+) seeds?, (\d+) failures?(, \d+ undecided)?")


def main(count: int, command: list[str]) -> int:
    late: Counter[str] = Counter()
    summary = None
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, errors="replace") as campaign:
        # The campaign gets Ctrl+C itself, and says how far it came.
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        signal.signal(signal.SIGTERM, lambda *_: campaign.terminate())
        for line in campaign.stdout or ():
            print(line, end="", flush=True)
            late.update(name for name, pattern in CAUSES.items() if pattern.fullmatch(line.rstrip()))
            summary = SUMMARY.fullmatch(line.rstrip()) or summary
    status = campaign.returncode if campaign.returncode >= 0 else 128 - campaign.returncode
    if not late or summary is None:
        return status
    seeds, failures, known, allowed = int(summary[1]), int(summary[2]), sum(late.values()), count // SEEDS_FOR_EACH
    print("late progress with a known cause: " + ", ".join(f"{late[name]} by {name}" for name in CAUSES)
          + f"; {count} seeds may have {allowed}. Other failures: {failures - known}")
    no_progress = 6
    return 0 if status == no_progress and seeds == count and failures == known <= allowed else status


if __name__ == "__main__":
    sys.exit(main(int(sys.argv[1]), sys.argv[2:]))
