#include "app/support/os/chooser.h"

#include <deque>
#include <string_view>
#include <utility>

#include "app/support/os/posix/choosers.h"
#include "app/support/os/posix/variables.h"
#include "app/support/os/process.h"
#include "app/support/os/system.h"

namespace os {
namespace {

constexpr std::string_view kPortal = "portal";

std::deque<std::string_view> ways_to_ask() {
  const bool kde = variable("XDG_CURRENT_DESKTOP").find("KDE") != std::string_view::npos;
  std::deque<std::string_view> ways = {kPortal, "zenity", "kdialog", "osascript"};
  if (kde) std::swap(ways[1], ways[2]);
  const std::string_view only =
      kMacOs && variable("RAFTARIUM_CHOOSER").empty() ? "osascript" : variable("RAFTARIUM_CHOOSER");
  std::erase_if(ways, [only](std::string_view way) {
    if (!only.empty() && way != only) return true;
    return way == kPortal ? !may_have_portal() : !has_program(way);
  });
  return ways;
}

class FirstThatWorks final : public Chooser {
 public:
  explicit FirstThatWorks(FileQuestion question) : question_(std::move(question)) {}

  FileAnswer poll() override {
    while (asked_ != nullptr || !ways_.empty()) {
      if (asked_ == nullptr) {
        const std::string_view way = ways_.front();
        ways_.pop_front();
        asked_ = way == kPortal ? ask_portal(question_) : ask_program(way, question_);
        continue;
      }
      FileAnswer answer = asked_->poll();
      if (answer.kind != FileAnswer::Kind::kFailed) return answer;
      asked_.reset();
    }
    return {FileAnswer::Kind::kFailed};
  }

 private:
  FileQuestion question_;
  std::deque<std::string_view> ways_ = ways_to_ask();
  std::unique_ptr<Chooser> asked_;
};

}  // namespace

bool desktop_has_chooser() { return !ways_to_ask().empty(); }

std::unique_ptr<Chooser> ask_desktop(const FileQuestion& question) {
  return std::make_unique<FirstThatWorks>(question);
}

}  // namespace os
