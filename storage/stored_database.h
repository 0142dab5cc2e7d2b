// A node's database as a file that stands alone, without a journal.
#pragma once

#include "raft/message.h"
#include "raft/result.h"
#include "storage/cow_file.h"
#include "storage/sim_disk.h"

namespace storage {

// Returns the database that surely survives a loss of power: an unfinished transaction is rolled
// back. It reads no rows, so it does not find all damage. Errors: kNotFound if the disk has no
// database, kCorruption.
Result<CowFile> stored_database(const SimDisk& disk);

// Returns the database of a node that has never run.
Result<CowFile> unused_database(const raft::ConfState& members);

}  // namespace storage
