// What a picture shows of one moment, at a desk or before a class. It is plain data without
// pointers into a run, so it can be kept, compared, drawn at any size, and read aloud. What is not
// known is not in it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/cluster/compiled_once.h"
#include "app/support/characters/table_cells.h"
#include "app/support/words/phrase.h"
#include "raft/types.h"

namespace picture {

using raft::NodeId;
using raft::Term;

enum class Role : std::uint8_t { kFollower, kPreCandidate, kCandidate, kLeader };
enum class Health : std::uint8_t { kUp, kDown, kPaused, kHalted };

enum class Disk : std::uint8_t { kSound, kFull, kFails, kLies, kWiped };
// Whether a node differs from itself in another branch. kFirst: the branches first differ there.
enum class Difference : std::uint8_t { kNone, kDiffers, kFirst };

enum class EntryState : std::uint8_t {
  kCommitted,  // as far as its node knows
  kStored,
  kUnsynced,
  kDoomed,  // another entry is committed at its index
  kUntold,  // it is in the log, and nothing more may be said
};

// Neighbouring entries that look alike. Term 0 means that their term is not known.
struct Stretch {
  std::uint64_t first = 0, last = 0;
  Term term{};
  EntryState state = EntryState::kStored;
  bool operator==(const Stretch&) const = default;
};

// An entry that a log has just lost. A desk still shows it for a while.
struct FormerEntry {
  std::uint64_t index = 0;
  Term term{};
  std::string command{};  // empty: it is not known
  bool crash = false;     // true: lost in a crash; false: replaced
  bool operator==(const FormerEntry&) const = default;
};

// A snapshot that the leader is sending to a node.
struct ComingSnapshot {
  std::uint64_t last = 0;  // 0: none is coming
  Term term{};
  std::uint64_t stored_chunks = 0, chunks = 0;
  bool operator==(const ComingSnapshot&) const = default;
};

struct Log {
  std::uint64_t compacted = 0;  // the entries up to here are dropped
  Term snapshot_term{};
  std::string snapshot_values{};  // such as "x=1 y=2"; empty: not shown
  std::uint64_t last = 0;
  std::vector<Stretch> stretches{};
  // By index. An entry without a command has "". A command that is left out has no key.
  std::map<std::uint64_t, std::string> commands{};
  // The applied entries that the store has skipped, because they repeat a request. Ascending.
  std::vector<std::uint64_t> skipped{};
  std::vector<FormerEntry> former{};
  ComingSnapshot coming{};
  bool operator==(const Log&) const = default;

  // Returns null if the log has no such entry, or has compacted it.
  const Stretch* stretch_at(std::uint64_t index) const;
  // Returns null if the command is left out.
  const std::string* command_at(std::uint64_t index) const;
  bool has_skipped(std::uint64_t index) const;
};

// How a node's value of a key compares with the others; see analysis::ValueAge.
enum class ValueAge : std::uint8_t { kCurrent, kOld, kLate, kDiverged };

struct StoredValue {
  std::string key{};
  std::string label{};  // such as "x=1"; empty: the store lacks the key
  ValueAge age = ValueAge::kCurrent;
  bool is_new = false;  // the latest step has written it
  bool operator==(const StoredValue&) const = default;
};

// A node's key-value store, as a desk shows it.
struct StoreTable {
  std::vector<StoredValue> values{};  // of the same keys at each node, the most important first
  std::size_t keys = 0;               // how many it holds in all
  words::Phrase remark{};             // such as "5 behind"
  bool operator==(const StoreTable&) const = default;
};

// What a leader knows of a follower's log.
struct Progress {
  enum class Sending : std::uint8_t { kProbes, kEntries, kSnapshot, kUntold };
  std::uint64_t match = 0, next = 0;  // next is 0 if an own core does not report it
  Sending sending = Sending::kProbes;
  bool operator==(const Progress&) const = default;
};

// A few words beside a node's log, or beside the node on the ring.
struct Note {
  words::Phrase text{};
  bool danger = false;
  // If this is not 0, a lost entry of this term and with this command follows the words.
  Term lost_term{};
  std::string lost_command{};
  bool operator==(const Note&) const = default;
};

struct Node {
  NodeId id{};
  std::string name{};
  Role role = Role::kFollower;
  Health health = Health::kUp;
  std::optional<Term> term{};
  bool learner = false;
  words::Phrase word{};  // such as "learner" or "paused"
  NodeId follows{};
  float timer = 0;  // the part of its election timeout that has passed; 0: not shown
  std::optional<Log> log{};
  std::optional<std::uint64_t> commit{}, applied{};
  std::string value{};  // from its store, such as "x=1"; empty: not shown
  Note note{};
  std::vector<std::string> store{};  // its values of the keys that were written last
  std::size_t further_keys = 0;      // how many other keys its store holds
  bool without_majority = false;     // a leader that reaches too few voters to commit
  Disk disk = Disk::kSound;
  std::string clock{};    // how fast its clock runs, such as "8×"; empty: at the usual speed
  bool own_core = false;  // the user's program is its core
  bool violates = false;  // it takes part in a violation
  Difference difference = Difference::kNone;
  // A desk has room for these beside the node: its role, a remark in a long and a short wording,
  // and what the user's program has just printed.
  words::Phrase title{}, remark{}, brief_remark{};
  std::string printed{};
  // The rows of a desk also show these.
  std::optional<StoreTable> table{};  // nullopt: it is hidden, or cannot be read
  std::optional<Progress> progress{};
  std::optional<std::string> vote{};  // the name of a node; empty: it has not voted in its term
  std::optional<std::uint64_t> first{}, stabled{}, last{};
  bool covered = false;  // a lesson hides the values that it lacks
  bool operator==(const Node&) const = default;

  bool steps_forward() const { return role != Role::kFollower; }
};

enum class MessageKind : std::uint8_t {
  kDot,  // nothing worth a word
  kVoteRequest,
  kPreVoteRequest,
  kTakeOver,
  kHeartbeat,
  kCommit,  // an append that only says that the entries up to `last` are committed
  kYes,
  kDoesNotFit,  // the sender lacks the entry `last`, or has another one there
  kNo,
  kUntold,  // an answer that is hidden
  kEntries,
  kHas,  // the sender has the entries up to `last`
  kSnapshot,
  // These three bring their own word in Message::said.
  kAsks,
  kAnswers,
  kRefuses,
};

enum class Passage : std::uint8_t { kOnItsWay, kHeld, kLost, kArrived };

struct Message {
  std::uint64_t id = 0;
  NodeId from{}, to{};  // one of them is 0 if that end is a client
  MessageKind kind = MessageKind::kDot;
  Term term{};
  std::uint64_t first = 0, last = 0;  // of its entries or its snapshot
  Term last_term{};
  std::string command{};  // of its only entry, or of a request; may be left out
  Passage passage = Passage::kOnItsWay;
  float share = 0.5F;                   // how much of its way it has done
  bool streak = false;                  // it is too fast to see, and only colours its line
  words::Phrase reason{};               // of a refusal that has arrived
  words::Phrase said{};                 // such as "not the leader"; of a loss, its kind
  std::uint64_t client = 0;             // the client that sends it or gets it
  std::uint64_t chunk = 0, chunks = 0;  // the part of a snapshot that it carries
  bool duplicate = false;               // the network has made it as a copy
  bool unsent = false;                  // it waits for its sender's disk
  std::uint64_t loss = 0;               // the id of the fact in which it was lost
  float opacity = 1;                    // the mark of a loss fades
  bool operator==(const Message&) const = default;
  bool is_answer() const {
    return (kind >= MessageKind::kYes && kind <= MessageKind::kUntold) ||
           kind == MessageKind::kHas || kind >= MessageKind::kAnswers;
  }
};

// Nodes that can reach each other.
struct Island {
  std::vector<NodeId> nodes{};
  std::size_t running = 0, voters = 0;  // `voters` is 0 if one number cannot tell
  std::optional<bool> majority{};
  words::Phrase verdict{};  // replaces "majority" or "no majority" where one word cannot tell
  words::Phrase remark{};   // such as "n1 hears only n2"
  bool operator==(const Island&) const = default;
};

// One direction of a link that is not cut, but does not carry its messages as usual.
struct TroubledLink {
  NodeId from{}, to{};
  bool held = false, lossy = false, slow = false;
  std::string loss{};  // such as "1/4"; empty: not shown
  bool fast = false;   // a lesson says that it is faster than the others
  bool operator==(const TroubledLink&) const = default;
};

// "3 of 5": the votes of a candidate, or the disks that hold an entry.
struct Count {
  words::Phrase what{};
  std::size_t have = 0, of = 0;
  bool shows_majority = true;
  // Its subject: a node and its term, or an entry. The voters may be those that a change replaces.
  NodeId candidate{};
  std::uint64_t index = 0;
  Term term{};
  bool outgoing = false;
  bool spoken_of = false;   // it is drawn, even if the stage must give way for it
  std::size_t refused = 0;  // the last seats, whose voters have said no
  bool operator==(const Count&) const = default;
};

// With kAnswerLost, the client still waits, and does not know of the loss.
// With kNoMatch, its `cas` has found another value, and has changed nothing.
enum class Hearing : std::uint8_t {
  kWaits,
  kDone,
  kReads,
  kRefused,
  kGivesUp,
  kAnswerLost,
  kNoMatch
};

struct Client {
  std::uint64_t request = 0;
  std::string command{};  // for kReads, what it has read
  Hearing hearing = Hearing::kWaits;
  NodeId asks{};
  bool spoken_of = false;  // it keeps its place, even if the logs must give way for it
  std::uint64_t id = 0;    // see Message::client
  bool cut = false;        // its link to the node that it asks is cut, in one direction or both
  float timer = 0;         // the part of its wait that has passed; 0: not shown
  // A desk has room for these below the laptop: "c1 waits for n2", then "retries in 8 ticks".
  std::vector<words::Phrase> lines{};
  bool objected = false;    // its second line says what the checks have against its answer
  bool done_comes = false;  // the answer "done" is on its way to it
  bool operator==(const Client&) const = default;
};

// The yellow patch under the cells that the words speak of.
struct Highlight {
  std::uint64_t first = 0, last = 0;
  NodeId row{};  // 0: all rows
  bool operator==(const Highlight&) const = default;
};

// Why some nodes have answered as they have. It stands beside their logs.
struct Reason {
  // One of the two numbers that they have compared.
  struct Side {
    std::string name{};  // such as "term"; empty: nothing is compared
    std::uint64_t number = 0;
    Term term{};  // it gives the number its colour; 0: the number is an index
    std::string whose{};
    bool operator==(const Side&) const = default;
  };
  std::vector<NodeId> nodes{};
  std::string words{};
  bool refuses = false;
  Side own{}, other{};
  std::string sign{};  // between the two sides
  bool operator==(const Reason&) const = default;

  // The words and the comparison as one sentence.
  std::string text() const;
};

// Holds an Exhibit (class_picture/exhibit.h), or none. Copies share it, and two are compared by
// their values.
struct Exhibit;
class SharedExhibit {
 public:
  SharedExhibit() = default;
  explicit SharedExhibit(Exhibit exhibit);
  explicit operator bool() const { return exhibit_ != nullptr; }
  const Exhibit* operator->() const { return exhibit_.get(); }
  bool operator==(const SharedExhibit& other) const;

 private:
  std::shared_ptr<const Exhibit> exhibit_;
  // Only the class picture knows what an Exhibit holds, so its constructor brings the comparison.
  bool (*equal_)(const Exhibit&, const Exhibit&) = nullptr;
};

struct Content {
  RAFTARIUM_COMPILED_ONCE(Content);

  std::vector<Node> nodes{};
  std::vector<Message> messages{};
  std::vector<Island> islands{};                  // a whole network is one island
  std::vector<std::pair<NodeId, NodeId>> cuts{};  // from and to, within an island
  std::vector<TroubledLink> troubled_links{};
  // The islands of the last partition, after it has healed. The nodes keep their places in them.
  std::vector<std::vector<NodeId>> healed{};
  std::vector<Count> counts{};
  std::vector<Client> clients{};
  std::size_t further_clients = 0;  // how many are left out
  std::vector<Highlight> highlights{};
  std::vector<NodeId> highlighted_nodes{};
  std::vector<Reason> reasons{};  // they take the place of the numbers and the stores
  // The entries that the words name. Like highlighted ones, they keep their commands.
  std::vector<std::uint64_t> named{};
  // The islands that a drag would make. They lie under the rows, which keep their places.
  std::vector<Island> planned{};
  bool commands = true;     // false: the logs are not meant to show their commands
  bool stores = false;      // shows each node's store beside its numbers
  bool numbers = false;     // shows each node's commit and applied index
  words::Phrase warning{};  // a mistake or a violation, which gives a red badge
  bool violated = false;    // the warning names a violation, which also gives a red frame
  words::Phrase changes{};  // the other switches of "What if…", which give a grey badge
  SharedExhibit exhibit{};  // the stage shows it in place of the cluster
  bool operator==(const Content&) const;

  const Node* node(NodeId id) const;  // null if there is none
  // Returns the number of islands for an unknown node.
  std::size_t island_of(NodeId id) const;
  // Returns the nodes in the order of their places, by the islands that they have now or have had.
  std::vector<std::vector<NodeId>> sides() const;
  // True if this direction is cut, within an island or between two.
  bool is_cut(NodeId from, NodeId to) const;
};

// A paragraph is a row of these, and so is a table; see characters::table_rows().
struct Run {
  std::string text{};
  bool strong = false;
  bool italic = false, code = false;
  std::string link{};  // a web address; empty: it is no link
  characters::CellStart cell{};
  bool operator==(const Run&) const = default;
};
using Paragraph = std::vector<Run>;

struct Option {
  std::string text{};
  bool right = false;  // set it only with the answer
  // Its part of the class's votes, from 0 to 1, and that in the vote before.
  std::optional<float> share{}, earlier_share{};
  bool operator==(const Option&) const = default;
};

struct Clock {
  std::uint64_t tick = 0;
  bool runs = false;
  bool operator==(const Clock&) const = default;
};

// What stands above and below the stage. Each part may be empty.
struct Words {
  std::string headline{};
  bool alarmed = false;  // the headline is red
  std::vector<Paragraph> text{};
  std::vector<Option> options{};
  bool tallied = false;  // the options keep room for their shares
  std::string corner{};  // a short line at the top edge, such as a room's code
  std::optional<float> progress{};
  // Free play shows its tick beside the headline. The newest client then stands there, too, and the
  // lower edge stays empty for the bar.
  std::optional<Clock> clock{};
  bool above_bar = false;     // the picture leaves bar_box() empty, also without a clock
  bool beside_sheet = false;  // the words leave the room of the sheet "What if…" empty
  // The run is on its way to these words. They keep their room, but are not shown yet.
  bool to_come = false;
  // The headline and the options once more, as far as they have styles.
  std::vector<Paragraph> styled{};
  bool operator==(const Words&) const = default;

  // Returns the headline or an option with its styles.
  Paragraph with_styles(const std::string& plain) const;
};

}  // namespace picture
