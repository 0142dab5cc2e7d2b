#include "app/simulation/session/link.h"

#include <algorithm>
#include <optional>

#include "app/simulation/own_core/base64.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/files/deflate.h"

namespace session {
namespace {

// The size limit for a link's recording after decompression. A run made by hand takes only a few
// kilobytes.
constexpr std::size_t kMostRecordingBytes = 64u << 20;

// Returns the value of NAME=VALUE in a list separated by '&', or nullopt.
std::optional<std::string_view> field(std::string_view text, std::string_view name) {
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('&'), text.size());
    const std::string_view one = text.substr(0, end);
    if (one.size() > name.size() && one.starts_with(name) && one[name.size()] == '=')
      return one.substr(name.size() + 1);
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return std::nullopt;
}

}  // namespace

Status check_for_link(const Recording& recording) {
  sim::Instant last;
  const auto reach = [&last](const sim::Position& at) { last = std::max(last, at.at); };
  for (std::size_t i = 0; i < recording.branches(); ++i) {
    const Branch& branch = recording.branch(i);
    for (const RecordedCommand& command : branch.commands) reach(command.at);
    for (const DigestMark& digest : branch.digests) reach(digest.at);
    for (const Mark& mark : branch.marks) reach(mark.at);
    reach(branch.end ? branch.end->at : branch.reached);
  }
  if (last.millis <= sim::ticks(kMostLinkTicks).millis) return ok();
  return Error{Code::kInvalidArgument,
               "the run has " + sim::short_text({last.millis}) + " ticks, and a link takes " +
                   std::to_string(kMostLinkTicks) + " at most; send the recording instead"};
}

std::string link_fragment(const Recording& recording, const sim::Position& at) {
  return "r=" + own::base64url(files::deflated(encode_recording(recording))) +
         "&at=event:" + std::to_string(at.events) + "&tick=" + sim::short_text({at.at.millis});
}

std::string link_to(std::string_view address, const Recording& recording, const sim::Position& at,
                    std::string_view sentence) {
  return std::string(address.substr(0, address.find('#'))) + "#" + link_fragment(recording, at) +
         (sentence.empty() ? "" : "&say=" + own::base64url(sentence));
}

Status check_sentence(std::string_view sentence) {
  if (sentence.size() <= kMostSentenceBytes) return ok();
  return Error{Code::kInvalidArgument, "the sentence has " + std::to_string(sentence.size()) +
                                           " bytes, and a link takes " +
                                           std::to_string(kMostSentenceBytes) + "; shorten it"};
}

bool is_link(std::string_view text) {
  if (text.ends_with(".raftrec")) return false;  // a file, even if its name contains "#r="
  return text.starts_with("r=") || text.find("#r=") != std::string_view::npos;
}

Result<LinkedRun> read_link(std::string_view text) {
  if (text.size() > kMostLinkBytes)
    return Error{Code::kInvalidArgument,
                 "the link is " + std::to_string(text.size() >> 20) +
                     " MB long, and 16 is the most; ask for the recording as a file"};
  const Error damaged{
      Code::kCorruption,
      "the link is cut or damaged: its run cannot be read; copy all of it again, up "
      "to its last letter"};
  const std::string_view rest = text.substr(text.find('#') + 1);  // all of it if there is no '#'
  const auto run = field(rest, "r");
  if (!run) return damaged;
  const auto packed = own::from_base64(*run);
  const auto bytes = packed ? files::inflated(*packed, kMostRecordingBytes) : std::nullopt;
  if (!bytes) return damaged;
  RAFT_TRY_ASSIGN(LoadedRecording loaded, decode_recording(*bytes, "the link"));
  RAFT_TRY(check_for_link(loaded.recording));
  LinkedRun linked{std::move(loaded.recording), AtEnd{}};
  if (const auto said = field(rest, "say")) {
    // The link may be followed by punctuation. A damaged sentence does not spoil the run.
    const auto sentence = own::from_base64(said->substr(0, said->find_first_of(".,;:!?)]>\"' ")));
    if (sentence && check_sentence(*sentence)) linked.sentence = *sentence;
  }
  linked.into_step = field(rest, "mode").value_or("").starts_with("step");
  // Some programs write ':' as %3A.
  if (const auto at = field(rest, "at")) {
    std::string words(*at);
    if (const std::size_t colon = words.find("%3A"); colon != std::string::npos)
      words.replace(colon, 3, ":");
    RAFT_TRY_ASSIGN(linked.target, parse_target(words));
    // "tick" gives the exact time, which may be later than the last event.
    const auto tick = field(rest, "tick");
    // The link may be followed by a full stop or a closing bracket.
    const std::string_view digits =
        tick ? tick->substr(0, tick->find_first_not_of("0123456789.")) : "";
    const auto when = scenario::to_duration(digits.substr(0, digits.find_last_not_of('.') + 1));
    if (tick && !when) return damaged;
    const auto* event = std::get_if<AtEvent>(&linked.target);
    if (when && event != nullptr) linked.target = AtPosition{{{when->millis}, event->event}};
  }
  return linked;
}

}  // namespace session
