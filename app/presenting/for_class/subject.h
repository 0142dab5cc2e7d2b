// What a picture is about. It shows that, and leaves out the rest.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/pictures/signs/needs.h"
#include "app/presenting/marks.h"
#include "app/teaching/lesson/lesson.h"

namespace presenting {

struct EntryId {
  std::uint64_t index = 0;  // 0: none
  raft::Term term{};
};

struct Subject {
  picture::Form form = picture::Form::kFreePlay;
  std::vector<std::string> names{};  // of n1, n2 and so on, if they have others
  Pointed pointed{};
  // The values that the words speak of.
  bool stores = false, clients = false, numbers = false, match = false, votes = false,
       timers = false, held = false;
  bool members = false, timeouts = false, node_terms = false, asks_count = false;
  std::vector<std::string> keys{};  // those that `stores` shows; empty: the newest
  // After `show only`, the picture leaves out what the focus does not name.
  bool only_named_links = false, only_named_clients = false, hides_counts = false;
  bool counts_known = false;    // the copies that the leader knows of, in place of the disks
  bool fast_links = false;      // marks the links that are faster than others
  bool coming_answers = false;  // marks a "done" that is on its way to a client
  // The entry whose copies are counted. Without one, the oldest that waits for its commit may be.
  EntryId counted{};
  bool counts_oldest = false;
  bool counts_winner = false;  // a leader keeps the count of its election
  // Lost messages, answers to clients and violations are news if they come after this event.
  std::uint64_t news_after = 0;
  bool hides_mistakes = false;
  bool as_stop = false;         // after `show decision`: each client stays while it waits
  bool of_drawn_logs = false;   // free play leaves out commands, and keeps the answers to a vote
  bool only_terms = false;      // the picture leaves out commands, clients and cuts
  double ticks_per_second = 0;  // of a live picture; 0: time stands still
  bool logs = true;             // false: another picture shows them
  bool client_traffic = false;  // requests and answers travel between clients and nodes
  bool heartbeat_replies = true;
  // Also shows the messages that wait for a disk, and the loss of those that have no word.
  bool all_messages = false;
  bool names_all = false;            // even a heartbeat has its word, as a list needs it
  std::uint64_t opened_message = 0;  // it has its word, whatever it is

  bool is_free_play() const { return form == picture::Form::kFreePlay; }
};

bool names_panel(const lesson::Focus& focus, std::string_view panel);
bool is_about_logs(const lesson::Focus& focus);
// True if the focus has `show VALUE`.
bool shows_value(const lesson::Focus& focus, std::string_view value);
// Fills in what a lesson's `focus` says.
Subject subject_of(const lesson::Focus& focus, picture::Form form);

}  // namespace presenting
