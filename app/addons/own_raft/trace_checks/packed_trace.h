// The lines of a trace, in a tenth of the memory that they take as TraceRecords. They can be read
// only in order.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "app/addons/own_raft/trace_checks/trace_check.h"

namespace check {

class PackedTrace {
 public:
  // Unpacks one line after the other. The trace must not change meanwhile.
  class Reader {
   public:
    explicit Reader(const PackedTrace& trace) : trace_(&trace) {}
    // Returns null at the end. The next call overwrites the record.
    TraceRecord* next();

   private:
    friend class PackedTrace;
    const PackedTrace* trace_;
    std::size_t block_ = 0;
    std::size_t at_ = 0;
    TraceRecord record_;
  };

  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  // REQUIRES: !empty().
  TraceRecord front() const { return *Reader(*this).next(); }
  void add(const TraceRecord& record);

  template <class Each>
  void look(const Each& each) const {
    Reader reader(*this);
    while (const TraceRecord* record = reader.next()) each(*record);
  }
  // Leaves the trace empty, and frees its memory on the way. `each` may change or take the record.
  template <class Each>
  void drain(const Each& each) {
    PackedTrace all = std::exchange(*this, {});
    Reader reader(all);
    while (TraceRecord* record = reader.next()) {
      if (reader.block_ > 0) std::string().swap(all.blocks_[reader.block_ - 1]);
      each(*record);
    }
  }
  // Keeps the changes that `each` makes.
  template <class Each>
  void edit(const Each& each) {
    drain([&](TraceRecord& record) {
      each(record);
      add(record);
    });
  }

 private:
  std::vector<std::string> blocks_;                        // each holds whole records
  std::vector<std::shared_ptr<const std::string>> files_;  // the values of TraceRecord::file
  std::size_t size_ = 0;
};

// The same as for a vector of records.
TraceReport check_trace(const PackedTrace& trace);

}  // namespace check
