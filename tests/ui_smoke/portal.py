"""Plays the file chooser of the XDG portal: portal.py FOLDER.

It writes each call to FOLDER/asked.json, and answers when FOLDER/answer.json appears: [response, uri]. When the caller closes
the dialog it makes FOLDER/closed.
"""

import json
import sys
from pathlib import Path

from gi.repository import Gio, GLib

FOLDER = Path(sys.argv[1])
REQUEST = "/org/freedesktop/portal/desktop/request/caller/one"
ARGUMENTS = '<arg type="s"/><arg type="s"/><arg type="a{sv}"/><arg type="o" direction="out"/>'
CHOOSER, CLOSER = Gio.DBusNodeInfo.new_for_xml(f"""<node>
  <interface name="org.freedesktop.portal.FileChooser">
    <method name="OpenFile">{ARGUMENTS}</method><method name="SaveFile">{ARGUMENTS}</method></interface>
  <interface name="org.freedesktop.portal.Request"><method name="Close"/></interface></node>""").interfaces


def answer_when_told(bus, caller):
    told = FOLDER / "answer.json"
    if (FOLDER / "closed").exists() or not told.exists():
        return not (FOLDER / "closed").exists()
    response, uri = json.loads(told.read_text(encoding="utf-8"))
    told.unlink()
    results = {"choices": GLib.Variant("a(ss)", []), "uris": GLib.Variant("as", [uri] if uri else [])}
    bus.emit_signal(caller, REQUEST, CLOSER.name, "Response", GLib.Variant("(ua{sv})", (response, results)))
    return False


def called(bus, caller, _path, _interface, method, arguments, call):
    if method == "Close":
        (FOLDER / "closed").touch()
        call.return_value(None)
        return
    (FOLDER / "closed").unlink(missing_ok=True)
    call.return_value(GLib.Variant("(o)", (REQUEST,)))
    (FOLDER / "asked.next").write_text(json.dumps([method, *arguments.unpack()]), encoding="utf-8")
    (FOLDER / "asked.next").rename(FOLDER / "asked.json")
    GLib.timeout_add(20, answer_when_told, bus, caller)


def serve(bus, _name):
    bus.register_object("/org/freedesktop/portal/desktop", CHOOSER, called)
    bus.register_object(REQUEST, CLOSER, called)


Gio.bus_own_name(Gio.BusType.SESSION, "org.freedesktop.portal.Desktop", Gio.BusNameOwnerFlags.NONE, serve,
                 lambda *_: print("ready", flush=True))
GLib.MainLoop().run()
