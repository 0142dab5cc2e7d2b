// Opens and saves runs, and tracks their unsaved changes. All code that replaces the current run
// goes through this class.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "app/explaining/explain/trace.h"
#include "app/front_ends/window/state/leaving.h"
#include "app/front_ends/window/state/work.h"
#include "app/simulation/session/folder_trouble.h"
#include "app/simulation/session/session.h"

namespace session {
class Journal;
}  // namespace session

namespace ui {

class Keeping;
class Playback;
class RunText;

class Files final : public Work {
 public:
  // The arguments must outlive this object.
  Files(session::Session& session, UiState& state, Playback& playback, Leaving& leaving);
  ~Files() override;

  // Sets the callback `leaves`, which is called whenever the current run is replaced.
  void watch(std::function<void()> leaves) { leaves_ = std::move(leaves); }
  // `restorable` says if the run can come back without a file. Then nobody is asked to save it.
  void trust(std::function<bool()> restorable) { restorable_ = std::move(restorable); }
  // `text` opens scenarios, and is given up together with the run. It must outlive its use here.
  void pair_with(RunText& text) { text_ = &text; }
  RunText& text() { return *text_; }
  bool has_scenario_file() const override;

  // Replaces the current run. The new run counts as saved.
  void begin(session::Session run);
  // Puts another run of the same scenario in the current one's place. It keeps its name and
  // journal.
  void replace(session::Session run);
  // Each of these functions replaces the current run; on an error nothing changes. `program` is the
  // program that the nodes run, or null for the built-in core. It is an error if the program does
  // not start.
  Status start(std::uint64_t seed, std::uint64_t nodes,
               std::shared_ptr<own::Program> program = nullptr,
               raft::Dialect dialect = raft::Dialect::kEtcd);
  Status open_recording(const std::string& path, const session::Target& at);
  Status open_scenario(const std::string& path, const session::Target& at,
                       const std::string& core = {});
  // Runs the text to its end at once. A text that cannot run is an error, which uses `name`.
  Status play_scenario(const std::string& text, const std::string& name,
                       const std::string& core = {});
  // Boots a cluster from the folder's databases, and writes nothing there. If the folder has a
  // session::FolderTrouble, the run stays, and a dialog soon asks the user.
  Status open_folder(const std::string& path, const session::Target& at,
                     const std::string& core = {});
  void answer_about_folder(session::FolderAnswer answer);
  // Opens and keeps the folder that the user has chosen to start from. Returns false if there is
  // none, or if it does not open. A notice then says why.
  bool open_start_folder();
  // If `path` is a node's database, asks whether to open its folder, and returns true.
  bool offer_folder_of(const std::string& path);
  // Opens a file of example_files().
  Status open_example(const std::string& name);
  // Opens a trace from any Raft implementation. The session stays in memory while the trace is
  // shown.
  Status open_trace(const std::string& path, const session::Target& at);
  Status show_trace(std::unique_ptr<explain::Trace> trace, const std::string& path,
                    const session::Target& at);
  // Runs one of etcd's interaction files on bare Raft cores (without servers or disks), and shows
  // the result as a trace.
  Status open_interaction(const std::string& path, const session::Target& at);
  // Saves a recording, or a lesson if `path` ends in .md.
  Status save(const std::string& path) override;
  Status save_database(raft::NodeId node, const std::string& path);

  // Shows another run for a while. The user's run waits with its file and its journal, and is back
  // before anything replaces it.
  void visit(session::Session run);
  // Like visit(), for a trial of the same scenario. The file and the view stay as they are.
  void try_out(session::Session run);
  bool tries_out() const;
  void come_back();
  // Returns the run that waits during a visit(), or null.
  const session::Session* set_aside() const;

  // Returns the user's run, whether it is shown or waits.
  const session::Session& own_run() const;

  // A folder is kept until the user stops that, or until the run is replaced.
  Keeping& keeping() { return *keeping_; }
  void stop_keeping();

  // Returns true if the user's run has unsaved changes.
  bool unsaved() const;
  // Marks the run as saved without writing it.
  void forgive();

  std::string name() const override;
  std::string path() const override;
  bool would_be_lost() const override;
  void give_up() override;
  void leave(std::function<Status()> next) override;
  // A run's spare copy is its journal.
  std::vector<Spare> spares() const override;
  Status recover(const std::string& spare) override;

  // Records this session and all later ones in `journal`, which the caller owns.
  void keep(session::Journal* journal);
  void pulse();  // call once per frame; updates the journal and the kept folder

 private:
  struct FolderOpening {
    std::string path{};
    session::Target at{};
    std::string core{};
    bool keeps = false;        // keep the folder once it is open
    bool takes_mixed = false;  // open it even if its databases contradict each other
  };
  // Returns false if it asks the user instead.
  Result<bool> boot_or_ask(const FolderOpening& opening);
  std::string first_file_name() const override { return "run.raftrec"; }
  void describe_journal();
  void settle();
  bool has_unsaved_recording() const;
  Status begin_scenario(std::string_view text, const std::string& name, const session::Target& at,
                        const std::string& core);

  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  std::optional<std::uint64_t> saved_work_ = 0;  // Session::work() at the last save, if any
  std::function<void()> leaves_;
  std::function<bool()> restorable_;
  RunText* text_ = nullptr;
  std::unique_ptr<Keeping> keeping_;
  FolderOpening asked_about_;
  bool question_waits_ = false;  // until no other dialog is open
  struct Aside;
  std::unique_ptr<Aside> aside_;
  session::Journal* journal_ = nullptr;
  std::optional<std::tuple<std::string, std::string, bool>> described_;  // name, file, unsaved
  std::chrono::steady_clock::time_point pulsed_;
  sim::Position kept_;  // the last position written to the journal
};

}  // namespace ui
