#include "app/simulation/own_core/program.h"

#include <algorithm>
#include <utility>

#include "app/simulation/own_core/call_watch.h"
#include "app/simulation/own_core/output_summary.h"
#include "app/support/characters/shortened.h"

namespace own {
namespace {

constexpr std::size_t kShownBytes = 200;

// Adds the text to the digest with FNV-1a, which gives the same result on every platform.
std::uint64_t digest_with(std::uint64_t digest, std::string_view text) {
  for (const char c : text) {
    digest ^= static_cast<unsigned char>(c);
    digest *= 0x100000001b3;
  }
  return (digest ^ text.size()) * 0x100000001b3;
}

std::vector<const Step*> path_to(const Step* last) {
  std::vector<const Step*> path;
  for (const Step* at = last; at != nullptr; at = at->before) path.push_back(at);
  std::reverse(path.begin(), path.end());
  return path;
}

Step no_program() {
  Step step;
  step.failure = "it does not run, and what it has answered ends here";
  return step;
}

}  // namespace

std::string shortened(const std::string& text) { return characters::shortened(text, kShownBytes); }

std::string call_name(const Step& step) {
  // The line starts with {"call":"NAME", so take NAME from there.
  const std::size_t from = std::string_view("{\"call\":\"").size();
  const std::size_t to = step.call.find('"', from);
  const std::string name = to == std::string::npos ? "" : step.call.substr(from, to - from);
  return "call " + std::to_string(step.number) + " (" + name + ")";
}

Result<std::shared_ptr<Program>> Program::of_command(std::string command) {
  auto program = std::make_shared<Program>();
  RAFT_TRY(program->allow(std::move(command)));
  return program;
}

Status Program::allow(std::string command) {
  RAFT_TRY_ASSIGN(words_, split_command(command));
  command_ = std::move(command);
  live_.clear();
  return ok();
}

std::shared_ptr<Program> Program::of_recording(std::string command) {
  auto program = std::make_shared<Program>();
  program->command_ = std::move(command);
  return program;
}

const Step* Program::find(raft::NodeId node, const Step* before, std::string_view call) const {
  if (before == nullptr) {
    const auto found = first_.find(call);
    return found == first_.end() || found->second->node != node ? nullptr : found->second;
  }
  const auto found = std::find_if(before->next.begin(), before->next.end(),
                                  [call](const Step* step) { return step->call == call; });
  return found == before->next.end() ? nullptr : *found;
}

const Step* Program::add(Step step) {
  if (step.before != nullptr) step.number = step.before->number + 1;
  step.digest =
      digest_with(step.before != nullptr ? step.before->digest : 0xcbf29ce484222325, step.call);
  step.digest = digest_with(step.digest, step.answer + step.failure);
  step.place = steps_.size();
  const Step* added = &steps_.emplace_back(std::move(step));
  if (added->before == nullptr) {
    first_.emplace(added->call, added);
  } else {
    // The cast is safe, since `before` points into steps_, which is not const.
    const_cast<Step*>(added->before)->next.push_back(added);
  }
  return added;
}

Result<Program::Live*> Program::live_at(raft::NodeId node, const Step* before, Step& asked) {
  const auto found = live_.find(node);
  if (found != live_.end() && before != nullptr && found->second.at == before) {
    return &found->second;
  }
  if (found != live_.end()) live_.erase(found);
  RAFT_TRY_ASSIGN(Process process, Process::start(words_));
  Live live{std::move(process), nullptr};
  for (const Step* step : path_to(before)) {
    const Process::Reply reply = live.process.ask(step->call, patience_);
    if (reply.failure.empty() && reply.line == step->answer) {
      live.at = step;
      continue;
    }
    asked.not_repeated = true;
    return Error{Code::kCorruption,
                 "it did not repeat itself: " + call_name(*step) + " was answered with " +
                     shortened(step->answer) + ", and now " +
                     (reply.failure.empty() ? "with " + shortened(reply.line) : reply.failure)};
  }
  return &live_.emplace(node, std::move(live)).first->second;
}

const Step* Program::ask(raft::NodeId node, const Step* before, std::string call) {
  if (const Step* known = find(node, before, call)) return CallWatch::note(known);
  if (!may_run()) {
    static const Step kNothing = no_program();
    return &kNothing;
  }
  Step asked;
  asked.before = before;
  asked.node = node;
  asked.call = std::move(call);
  asked.number = before == nullptr ? 1 : before->number + 1;
  const Result<Live*> live = live_at(node, before, asked);
  if (!live) {
    asked.failure = live.error().message;
    return add(std::move(asked));
  }
  Process::Reply reply = (*live)->process.ask(asked.call, patience_);
  asked.printed = std::move(reply.printed);
  if (!reply.failure.empty()) {
    asked.failure = reply.failure + " at " + call_name(asked);
    if (!asked.printed.empty()) asked.failure += "; it printed: " + output_summary(asked.printed);
    live_.erase(node);
    return add(std::move(asked));
  }
  asked.answer = std::move(reply.line);
  const Step* added = add(std::move(asked));
  (*live)->at = added;
  return added;
}

void Program::end(const Step* at) {
  std::erase_if(live_, [at](const auto& entry) { return entry.second.at == at; });
}

}  // namespace own
