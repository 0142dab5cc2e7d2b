// Traces of somebody's own, read and checked.
#pragma once

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "app/addons/own_raft/readers/trace_runs.h"
#include "tests/source_tree.h"

namespace check_test {

using Names = std::vector<std::string>;

inline std::string file_text(const std::string& name) {
  std::ifstream in(in_source_tree("tests/addons/own_raft/readers/traces/" + name),
                   std::ios::binary);
  std::stringstream text;
  text << in.rdbuf();
  EXPECT_FALSE(text.str().empty()) << name;
  return text.str();
}

inline std::vector<check::ToldRun> runs_of(const std::vector<check::TraceText>& files) {
  auto runs = check::read_traces(files);
  EXPECT_TRUE(runs) << runs.error().message;
  return runs ? *std::move(runs) : std::vector<check::ToldRun>();
}

inline check::ToldRun one_run(const std::string& text) {
  auto runs = runs_of({{"trace", text}});
  EXPECT_EQ(runs.size(), 1u);
  return runs.empty() ? check::ToldRun() : std::move(runs.front());
}

inline Names broken_in(const check::TraceReport& report) {
  Names names;
  for (const auto& violation : report.violations) {
    names.emplace_back(check::property_name(violation.property));
  }
  return names;
}

inline Names broken_in(const std::string& text) {
  return broken_in(check::check_trace(one_run(text).records));
}

// {"tick":T,"node":N,"term":TERM,REST}
inline std::string told(double tick, int node, int term, const std::string& rest) {
  std::ostringstream line;
  line << "{\"tick\":" << tick << ",\"node\":" << node << ",\"term\":" << term << ',' << rest
       << "}\n";
  return line.str();
}

}  // namespace check_test
