"""Drops a file on Raftarium's window, as the Explorer does: drop.py PATH. It runs in a Python for Windows, under Wine.

Wine does not copy the list of files to another process, so this writes it there itself.
"""

import ctypes
import struct
import sys
from ctypes import byref, c_size_t, c_ulong, c_void_p

WM_DROPFILES, MAY_WRITE, COMMITTED, READ_WRITE = 0x233, 0x28, 0x3000, 4
user, kernel = ctypes.windll.user32, ctypes.windll.kernel32
kernel.VirtualAllocEx.restype = c_void_p

window, owner = user.FindWindowW("GLFW30", None), c_ulong()
while window and not user.IsWindowVisible(window):
    window = user.FindWindowExW(None, window, "GLFW30", None)
user.GetWindowThreadProcessId(window, byref(owner))
process = kernel.OpenProcess(MAY_WRITE, False, owner)
files = struct.pack("<5I", 20, 300, 300, 0, 1) + (sys.argv[1] + "\0\0").encode("utf-16-le")
# The window frees the list, and looks at the bytes before it for that.
place = c_void_p(kernel.VirtualAllocEx(process, None, c_size_t(64 + len(files)), COMMITTED, READ_WRITE) + 64)
assert kernel.WriteProcessMemory(process, place, files, c_size_t(len(files)), None)
assert user.PostMessageW(window, WM_DROPFILES, place, None)
