"""A core that follows for ever, and does one thing that no core may do: the word on its command line says which."""

import json
import sys
import time
from typing import Any

Json = dict[str, Any]


def odd(what: str, number: int, request: Json) -> Json | str | None:
    """The answer to the tick with this number; None: as usual."""
    if request["call"] != "tick" or number != 3:
        return None
    match what:
        case "nonsense":
            return "what?"
        case "two-lines":
            return "{}\n{}"
        case "exit":
            print("first words\nlast words", file=sys.stderr)
            sys.exit(3)
        case "silence":
            time.sleep(60)
        case "sends-away":
            return {"ready": {"messages": [{"msg_type": 8, "from": request["id"], "to": 77, "term": 1}]}}
        case "term-falls":
            return {"ready": {"hard_state": {"term": 1, "vote": 0, "commit": 0}}}
        case "hole":
            return {"ready": {"entries": [{"term": 5, "index": 7}]}}
        case "commits-nothing":
            return {"ready": {"committed_entries": [{"term": 5, "index": 1}]}}
        case "number-is-text":
            return {"status": {"term": "five"}}
        case "stores":
            return {"ready": {"disk": "bWluZQ=="}}
        case "stores-too-much":
            return {"ready": {"disk": "AAAA" * (2 << 20)}}
        case "forgetful":
            # Another answer in each life.
            return {"status": {"term": 5, "vote": 0, "leader": 0, "role": 0, "timer": {"elapsed": time.time_ns() % 1000000, "limit": 9}}}
    return None


def main() -> None:
    what = sys.argv[1]
    if what == "refuses-to-start":
        sys.stdin.readline()
        print('{"error": "no such cluster"}', flush=True)
        sys.stdin.readline()
        return
    start: Json = {}
    ticks = 0
    for line in sys.stdin:
        request: Json = json.loads(line)
        if request["call"] == "start":
            start = request
        ticks += request["call"] == "tick"
        answer = odd(what, ticks, {**request, "id": start["id"]})
        if answer is None:
            answer = {"status": {"term": 5, "vote": 0, "leader": 0, "role": "follower"}}
            if request["call"] == "start" and start["hard_state"]["term"] == 0:
                answer["ready"] = {"hard_state": {"term": 5, "vote": 0, "commit": 0}}
        print(answer if isinstance(answer, str) else json.dumps(answer), flush=True)


if __name__ == "__main__":
    main()
