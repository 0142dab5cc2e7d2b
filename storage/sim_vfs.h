// SQLite's view of a SimDisk: a VFS of version 1 (no shared memory, no memory mapping).
//
// It is registered as the default VFS, because that one is asked for the seed of SQLite's random
// generator, and the generator feeds journal headers: bytes on the simulated disk. Plain files are
// opened under the name of the operating system's VFS, "unix".
#pragma once

#include <cstdint>
#include <string>

#include "storage/sim_disk.h"

struct sqlite3_file;

namespace storage {

inline constexpr const char* kSimVfsName = "raftarium-sim";
inline constexpr const char* kSystemVfsName = "unix";
// The system's VFS, with its failed calls counted.
inline constexpr const char* kPlainVfsName = "raftarium-plain";

// Registers the VFS; later calls do nothing. False: SQLite could not start.
bool register_sim_vfs();

// Counts the reads, writes, cuts and syncs that have failed for another reason than a full disk, on
// simulated disks and under kPlainVfsName. SQLite does not report those of its own rollback.
std::uint64_t failed_disk_calls();

// While a guard lives, the VFS uses its disk. Put one around each SQLite call; guards may nest. The
// current disk is a global variable, because SQLite's interface offers no other way.
class DiskGuard {
 public:
  explicit DiskGuard(SimDisk& disk) : DiskGuard(&disk) {}
  explicit DiskGuard(SimDisk* disk);  // null: what follows works on plain files
  ~DiskGuard();
  DiskGuard(const DiskGuard&) = delete;
  DiskGuard& operator=(const DiskGuard&) = delete;

 private:
  SimDisk* previous_;
};

// Reseeds SQLite's random numbers from the guarded disk, so that the draws of other connections do
// not affect this one.
void reset_sqlite_random();

// Makes an open file of this VFS refer to the file `name` of another disk. With null, all its calls
// fail.
void move_file(sqlite3_file* base, SimDisk* disk, const std::string& name);

}  // namespace storage
