raftarium_library(bench
  bench.cc
  bench_answers.cc
  bench_core.cc
  bench_kv.cc
  bench_needs.cc
  bench_own.cc
  bench_seek.cc
  bench_sim.cc
  bench_storage.cc
)
target_link_libraries(bench PUBLIC session PRIVATE experiment os raft_wire)
