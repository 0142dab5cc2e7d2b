"""A room on a computer with two addresses, in a network namespace of its own: addresses_test.py PROGRAM. Ends with 77 where it gets none."""

import shutil
import subprocess
import sys

from rooms import Phone, Room, until

NETWORK = """ip link set lo up && ip link add wlan0 type veth peer name docker0 && ip link set wlan0 up && ip link set docker0 up &&
    ip address add 192.0.2.1/32 dev docker0 && ip address add 192.0.2.5/24 dev wlan0 && exec "$@" """
INSIDE = ["unshare", "--map-root-user", "--net", "sh", "-c", NETWORK, "sh"]


def the_lecturer_chooses(program):
    until(lambda: subprocess.check_output(["ip", "link"], text=True).count("state UP") == 2)
    room = Room(program, "lecture", host="0.0.0.0")
    try:
        assert room.address == f"http://192.0.2.5:{room.port}/", "a container's address must not come first"
        other = f"http://192.0.2.1:{room.port}/"
        phone = Phone(room)
        until(lambda: f'data-order="address {other}"' in room.desk()["notes"])
        room.order("address " + other)
        until(lambda: f"192.0.2.1:{room.port}/" in room.wall())
        phone.wait(lambda state: state["address"] == other)
    finally:
        room.close()


if __name__ == "__main__":
    if sys.argv[2:] == ["inside"]:
        the_lecturer_chooses(sys.argv[1])
    elif not shutil.which("unshare") or subprocess.run([*INSIDE, "true"], check=False).returncode != 0:
        print("skipped: it needs unshare, ip, and the right to make a network namespace")
        sys.exit(77)
    else:
        sys.exit(subprocess.run([*INSIDE, sys.executable, "-B", __file__, sys.argv[1], "inside"], check=False).returncode)
