// WebAssembly cannot copy its process, so it runs the jobs itself, one after the other.
#include "app/checking/fuzz/pool.h"

namespace fuzz {

Status run_pool(const PoolWork& pool) {
  for (std::uint64_t job = 0; job < pool.count; ++job) {
    if (!pool.take(job, {pool.work(job)}) || !pool.more()) break;
  }
  return ok();
}

}  // namespace fuzz
