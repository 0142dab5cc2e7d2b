// What becomes of rot when SQLite recovers from a crash. Recovery undoes an unfinished write: it
// removes the new rows, and restores old pages from the journal. Those pages keep the rot that they
// had before the write, and lose the rot that came during it.
#pragma once

#include "storage/sim_disk.h"

namespace storage {

// Returns the disk as it is once SQLite has recovered. Its faults stay, but do not hinder that.
// REQUIRES: nothing was written since the crash.
SimDisk recovered(const SimDisk& crashed, const raft::MistakeSet& mistakes = {});

// Takes from the disk's rots() the rows that are gone or intact after recovery. A row that cannot
// be read stays listed. The disk's files do not change.
void forget_undone_rot(SimDisk& crashed);

}  // namespace storage
