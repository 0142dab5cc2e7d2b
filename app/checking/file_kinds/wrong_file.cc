#include "app/checking/file_kinds/wrong_file.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include "app/support/files/stream_head.h"
#include "app/support/files/text_file.h"
#include "app/support/os/system.h"
#include "app/support/words/tr.h"

namespace file_kinds {
namespace {

using words::tr;
using words::tr_later;

struct KindWords {
  FileKind kind;
  const char* name;
  std::string_view command;  // one that reads it
  std::string_view ending;   // for those that choose by the name
};
constexpr std::array<KindWords, 17> kKindWords = {{
    {FileKind::kRecording, tr_later("a recording"), "replay", ".raftrec"},
    {FileKind::kLink, tr_later("a link to a run"), "replay", ""},
    {FileKind::kScenario, tr_later("a scenario"), "run", ".scenario"},
    {FileKind::kTrace, tr_later("a trace"), "view", ".jsonl"},
    {FileKind::kLesson, tr_later("a lesson"), "lesson play", ".md"},
    {FileKind::kPuzzle, tr_later("a puzzle"), "lesson play", ".md"},
    {FileKind::kPlaylist, tr_later("a lecture"), "room", ".playlist"},
    {FileKind::kInteraction, tr_later("an interaction test of etcd"), "interact", ".txt"},
    {FileKind::kPrintedLog, tr_later("a printed log"), "", ""},
    {FileKind::kRules, tr_later("a file of rules for printed logs"), "view --rules", ""},
    {FileKind::kHistory, tr_later("a history of requests"), "check", ""},
    {FileKind::kDrawnLogs, tr_later("a drawing of logs"), "logs", ".raftlogs"},
    {FileKind::kDatabase, tr_later("a database"), "disk check", ""},
    {FileKind::kHandIn, tr_later("a file of handed-in answers"), "lesson report", ""},
    {FileKind::kRunData, tr_later("a run that was exported as data"), "", ""},
    {FileKind::kPicture, tr_later("a picture"), "", ""},
    {FileKind::kFolder, tr_later("a folder"), "", ""},
}};

// REQUIRES: the kind is neither kUnknown nor kOther.
const KindWords& words_for(FileKind kind) {
  return *std::find_if(kKindWords.begin(), kKindWords.end(),
                       [&](const KindWords& one) { return one.kind == kind; });
}

bool takes(const FileTaker& taker, FileKind kind) {
  if (kind == FileKind::kLink) kind = FileKind::kRecording;
  return std::find(taker.kinds.begin(), taker.kinds.end(), kind) != taker.kinds.end();
}

std::string what_it_takes(const FileTaker& taker) {
  std::string list = name_of(taker.kinds.front());
  for (std::size_t i = 1; i < taker.kinds.size(); ++i) {
    const std::string name = name_of(taker.kinds[i]);
    list = i + 1 < taker.kinds.size() ? tr("{1}, {2}", list, name) : tr("{1} or {2}", list, name);
  }
  return tr("{1} takes {2}", taker.name, list);
}

std::string advice_for(const RecognisedFile& file, const FileTaker& taker) {
  if (file.kind == FileKind::kPrintedLog) {
    std::string use = tr("ready rules match this printed log: use raftarium view {1}", file.detail);
    if (!takes(taker, FileKind::kTrace) || taker.kinds.size() == 1) return use;
    return tr("{1}; {2}", use, tr("its --out writes a trace for this command"));
  }
  if (file.kind == FileKind::kScenario && takes(taker, FileKind::kRecording))
    return tr("raftarium run --record OUT.raftrec makes a recording of it");
  if (file.kind == FileKind::kRecording && takes(taker, FileKind::kTrace))
    return tr("raftarium export --trace OUT.jsonl makes a trace of it");
  if (file.kind == FileKind::kDatabase && takes(taker, FileKind::kFolder) &&
      takes(taker, FileKind::kRecording))
    return tr("give it the folder that has n1.sqlite, n2.sqlite and so on");
  const std::string_view command = words_for(file.kind).command;
  return command.empty() ? "" : tr("raftarium {1} reads it", command);
}

// Returns the kind as which the taker has tried to read a file of this name.
FileKind read_as(const std::string& path, const FileTaker& taker) {
  const FileKind named = kind_by_name(path);
  return takes(taker, named) ? named : taker.otherwise;
}

std::string wrong_name(const std::string& path, FileKind kind, const FileTaker& taker) {
  const KindWords& words = words_for(kind);
  const FileKind needed = kind == FileKind::kPuzzle ? FileKind::kLesson : kind;
  if (taker.otherwise == FileKind::kUnknown || words.ending.empty() ||
      read_as(path, taker) == needed)
    return "";
  if (files::is_stream(path))
    return tr("{1}: is {2}; save it in a file whose name ends in {3}", path, tr(words.name),
              words.ending);
  return tr("{1}: is {2}; give it a name that ends in {3}", path, tr(words.name), words.ending);
}

// The error of files::plain_text() says how to get a text, which helps only if the taker reads one.
std::string other_file(const std::string& path, const std::string& error, const FileTaker& taker) {
  const bool reads_text = std::any_of(taker.kinds.begin(), taker.kinds.end(), [](FileKind kind) {
    return kind != FileKind::kRecording && kind != FileKind::kDatabase && kind != FileKind::kFolder;
  });
  return tr("{1}; {2}", path + ": " + (reads_text ? error : error.substr(0, error.find(';'))),
            what_it_takes(taker));
}

}  // namespace

std::string name_of(FileKind kind) { return tr(words_for(kind).name); }

FileTaker window_as_taker() {
  FileTaker window{
      tr("the window"),
      {FileKind::kRecording, FileKind::kScenario, FileKind::kTrace, FileKind::kLesson,
       FileKind::kPuzzle, FileKind::kPlaylist, FileKind::kDrawnLogs, FileKind::kInteraction},
      FileKind::kRecording};
  if (!os::kWebAssembly) window.kinds.push_back(FileKind::kFolder);
  return window;
}

WrongFile wrong_file(const std::string& path, const FileTaker& taker) {
  const RecognisedFile file = recognise_file(path);
  if (file.kind == FileKind::kOther) return {other_file(path, file.detail, taker)};
  if (file.kind == FileKind::kUnknown) {
    if (files::is_stream(path) && files::stream_head(path).empty())
      return {"", what_it_takes(taker)};
    // Many files end in .txt, so that name shows nothing.
    const FileKind named = kind_by_name(path);
    const bool meant = takes(taker, named) && named != FileKind::kInteraction;
    std::error_code failed;
    const bool exists = files::is_stream(path) || std::filesystem::is_regular_file(path, failed);
    if (meant || taker.otherwise == FileKind::kUnknown || !exists) return {};
    return {"", what_it_takes(taker)};
  }
  const bool by_name = taker.otherwise != FileKind::kUnknown;
  if (file.boots && takes(taker, FileKind::kDrawnLogs) &&
      (!by_name || read_as(path, taker) == FileKind::kDrawnLogs))
    return {};
  // A link is read only from a file, whatever its name.
  if (file.kind == FileKind::kLink && takes(taker, file.kind) && !files::stream_head(path).empty())
    return {tr("{1}: is {2}; save it in a file", path, name_of(file.kind))};
  if (takes(taker, file.kind)) return {wrong_name(path, file.kind, taker)};
  const std::string text =
      tr("{1}: is {2}, but {3}", path, name_of(file.kind), what_it_takes(taker));
  const std::string advice = advice_for(file, taker);
  return {advice.empty() ? text : tr("{1}; {2}", text, advice)};
}

}  // namespace file_kinds
