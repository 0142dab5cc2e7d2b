// Opens the files that commands read.
#pragma once

#include <optional>
#include <string>

#include "app/checking/drawn/reader.h"
#include "app/checking/drawn/saved.h"
#include "app/simulation/session/run_scenario.h"

namespace cli {

// `exit` says how the run ended. If there is no session, the reason has been printed.
struct Opened {
  std::optional<session::Session> session;
  session::Exit exit = session::Exit::kOk;
};

// Replays a recording up to `target`. Runs any other file as a scenario, and then goes to `target`.
// `core` is the program that the nodes of a scenario run; empty means the built-in core.
// If `text` is set, it gets a scenario's text.
Opened open_run(const std::string& file, const session::Target& target,
                const std::string& core = {}, std::string* text = nullptr);
Opened open_recording(const std::string& file, const session::Target& target);
// True for a recording, a link, and a file that holds a link.
bool is_recording(const std::string& file);
// Returns the text of a scenario.
Result<std::string> scenario_in(const std::string& file);
// Reads a recording without replaying it. Prints a note if the file was cut short. Errors: kIo.
Result<session::Recording> load_recording(const std::string& file);

// Errors: kIo.
Status make_folder(const std::string& path);
// Returns the exit code for an error of Session::replay().
session::Exit replay_exit(const Error& error);

// Reads a file of drawn logs. Prints the remarks on it, and adds them to `remarks`.
Result<drawn::Saved> drawing_in(const std::string& file, std::vector<words::Phrase>& remarks);

}  // namespace cli
