// To add a command, add a row to kCommandTable. If its arguments have one of the common shapes,
// such as a single node, the row is all you need. Otherwise write a reader and a printer above the
// table.
#include "app/simulation/scenario/commands.h"
#include "app/simulation/cluster/dialect.h"

#include <array>
#include <cstddef>
#include <type_traits>
#include <variant>

#include "app/simulation/scenario/syntax.h"
#include "app/simulation/scenario/text.h"
#include "app/support/words/tr.h"
#include "raft/node_name.h"

namespace scenario {

using words::tr_later;

namespace {

// --- Building a Syntax from a reader and a printer

template <class T, class... Types>
constexpr std::size_t index_among(const std::variant<Types...>*) {
  std::size_t index = 0;
  for (const bool same : {std::is_same_v<T, Types>...}) {
    if (same) break;
    ++index;
  }
  return index;
}

constexpr const sim::AnyCommand* kCommandTypes = nullptr;
constexpr const AnyStatement* kStatementTypes = nullptr;
constexpr std::size_t kCommandTypeCount = std::variant_size_v<sim::AnyCommand>;

template <class T>
constexpr bool kIsClusterCommand = index_among<T>(kCommandTypes) < kCommandTypeCount;

// The bit of T in Syntax::types.
template <class T>
constexpr std::uint64_t kTypeBit =
    std::uint64_t{1} << (kIsClusterCommand<T>
                             ? index_among<T>(kCommandTypes)
                             : kCommandTypeCount + index_among<T>(kStatementTypes));

// Returns null if the statement is not a T.
template <class T>
const T* statement_as(const What& what) {
  if constexpr (kIsClusterCommand<T>) {
    return std::get_if<T>(std::get_if<sim::Command>(&what));
  } else {
    return std::get_if<T>(&what);
  }
}

template <class T, std::string (*Print)(const T&)>
std::optional<std::string> print_if_type(const What& what) {
  const T* const statement = statement_as<T>(what);
  if (statement == nullptr) return std::nullopt;
  return Print(*statement);
}

// Read is a function `T (Cursor&)`, and Print is a function `std::string (const T&)`.
template <auto Read, auto Print>
constexpr Syntax syntax_of() {
  using T = std::invoke_result_t<decltype(Read), Cursor&>;
  return {[](Cursor& c, std::string_view) -> What { return Read(c); }, print_if_type<T, Print>,
          kTypeBit<T>};
}

// --- Common shapes of arguments

template <class T>
std::string print_nothing(const T&) {
  return {};
}

// heal
template <class T>
constexpr Syntax no_arguments() {
  return {[](Cursor&, std::string_view) -> What { return T{}; }, print_if_type<T, print_nothing<T>>,
          kTypeBit<T>};
}

template <class T>
std::string print_node_of(const T& command) {
  return raft::node_name(command.node);
}

// For a command that takes one node, such as `pause n1`. If the line names no node, the error
// message is "expected <expected> here".
template <class T>
constexpr Syntax about_node(std::string_view expected) {
  return {[](Cursor& c, std::string_view node) -> What {
            return T{c.node(Phrase::of_key(std::string(node)))};
          },
          print_if_type<T, print_node_of<T>>, kTypeBit<T>, expected};
}

template <class T>
T read_link_of(Cursor& c) {
  const DirectedLink link = read_arrow(c);
  return {link.from, link.to};
}

template <class T>
std::string print_link_of(const T& command) {
  return print_arrow({command.from, command.to});
}

// hold n1->n3
template <class T>
constexpr Syntax about_link() {
  return syntax_of<read_link_of<T>, print_link_of<T>>();
}

template <class T>
T read_message_of(Cursor& c) {
  return {read_selector(c)};
}

template <class T>
std::string print_message_of(const T& command) {
  return print_selector(command.message);
}

// drop m12, drop append n1->n3 nth=2
template <class T>
constexpr Syntax about_message() {
  return syntax_of<read_message_of<T>, print_message_of<T>>();
}

template <class T>
T read_text_of(Cursor& c) {
  return {c.quoted(phrase("a text in quotes"))};
}

template <class T>
std::string print_text_of(const T& statement) {
  return in_quotes(statement.text);
}

// say "Watch n3 now"
template <class T>
constexpr Syntax quoted_text() {
  return syntax_of<read_text_of<T>, print_text_of<T>>();
}

// put x 1. All requests share the type sim::Request, so their operation selects the table row.
template <sim::Operation Operation>
constexpr Syntax client_request() {
  return {[](Cursor& c, std::string_view) -> What { return read_request(c, Operation); },
          [](const What& what) -> std::optional<std::string> {
            const auto* const request = statement_as<sim::Request>(what);
            if (request == nullptr || request->operation != Operation) return std::nullopt;
            return print_request(*request);
          },
          kTypeBit<sim::Request>};
}

// `expect` has one row, but four types of statement.
constexpr Syntax expectation() {
  return {[](Cursor& c, std::string_view) { return read_expect(c); }, print_expect,
          kTypeBit<Expect> | kTypeBit<ExpectNoViolations> | kTypeBit<ExpectLinearizable> |
              kTypeBit<ExpectViolation>};
}

// --- Readers and printers of single commands

// seed 42
Seed read_seed(Cursor& c) {
  return {c.number(phrase("a seed, a number from 0 to 18446744073709551615"), 0, UINT64_MAX)};
}

std::string print_seed(const Seed& line) { return std::to_string(line.seed); }

// nodes 3
Nodes read_nodes(Cursor& c) {
  return {c.number(phrase("a number of nodes from 1 to 9"), 1, sim::kMaxNodes)};
}

std::string print_nodes(const Nodes& line) { return std::to_string(line.nodes); }

// rules 5
Rules read_rules(Cursor& c) {
  return {c.number(
      phrase("the version of a model from {1} to {2}", sim::kOldestModel, sim::kModelVersion),
      sim::kOldestModel, sim::kModelVersion)};
}

std::string print_rules(const Rules& line) { return std::to_string(line.rules); }

// dialect figure-2
Dialect read_dialect(Cursor& c) {
  return {c.accept(sim::dialect_of(c.next_word()), phrase("etcd or figure-2"))};
}

std::string print_dialect(const Dialect& line) {
  return std::string(sim::dialect_name(line.dialect));
}

// disk-images databases
DiskImages read_disk_images(Cursor& c) {
  const std::uint64_t column = c.column();
  DiskImages images{c.value(phrase("a folder with n1.sqlite, n2.sqlite, …"))};
  if (images.folder.empty())
    c.fail_at(column, phrase("expected the name of a folder, found an empty one"));
  if (images.folder.find('\0') != std::string::npos) {
    c.fail_at(column, phrase("expected the name of a folder, found one with a zero byte"));
  }
  return images;
}

std::string print_disk_images(const DiskImages& line) { return printed_value(line.folder); }

// tick, tick 0.35
Tick read_tick(Cursor& c) { return c.at_end() ? Tick{} : Tick{c.duration(phrase("a time"))}; }

std::string print_tick(const Tick& tick) { return sim::short_text(tick.by); }

// step, step 10
Step read_step(Cursor& c) {
  return c.at_end() ? Step{}
                    : Step{c.number(phrase("a number of events from 1"), 1, 1'000'000'000)};
}

std::string print_step(const Step& step) { return std::to_string(step.items); }

// compact, compact n1, compact to 12, compact n1 to 12
sim::Compact read_compact(Cursor& c) {
  sim::Compact command;
  if (!c.at_end() && c.next_word() != "to")
    command.node = c.node(phrase("the node that proposes it"));
  if (c.take("to"))
    command.to = c.number(with_comma(phrase("the last index that is compacted")), 1, UINT64_MAX);
  return command;
}

std::string print_compact(const sim::Compact& command) {
  std::string text = command.node == raft::kNoNode ? "" : raft::node_name(command.node);
  if (command.to != 0) text += (text.empty() ? "to " : " to ") + std::to_string(command.to);
  return text;
}

// clock n2 3/2
sim::SetClock read_clock(Cursor& c) {
  sim::SetClock command;
  command.node = c.node(phrase("the node whose clock changes"));
  const auto rate = to_ratio(c.next_word());
  command.rate = c.accept(rate && rate->numerator > 0 ? rate : std::nullopt,
                          with_comma(phrase("a rate above 0, N or N/M")));
  return command;
}

std::string print_clock(const sim::SetClock& command) {
  return raft::node_name(command.node) + " " + ratio_text(command.rate);
}

// timer n3 4
sim::SetTimer read_timer(Cursor& c) {
  return {c.node(phrase("the node whose election timer is set")),
          c.number(phrase("a number of its own ticks"), 0, 1'000'000'000)};
}

std::string print_timer(const sim::SetTimer& command) {
  return raft::node_name(command.node) + " " + std::to_string(command.ticks);
}

// --- The table, in the order in which the console lists the commands

constexpr std::array kCommandTable = {
    CommandRow{{"seed", "seed N", "header: the seed of all chance"},
               syntax_of<read_seed, print_seed>()},
    CommandRow{{"nodes", "nodes N", "header: how many nodes, 1 to 9"},
               syntax_of<read_nodes, print_nodes>()},
    CommandRow{{"rules", "rules N", "header: the model by whose rules the run is played"},
               syntax_of<read_rules, print_rules>()},
    CommandRow{
        {"dialect", "dialect etcd|figure-2", "header: the Raft of etcd, or that of the paper"},
        syntax_of<read_dialect, print_dialect>()},
    CommandRow{{"disk-images", "disk-images DIR", "header: the nodes boot from databases"},
               syntax_of<read_disk_images, print_disk_images>()},
    CommandRow{{"boot", "boot nX log=T,T,… [term=T] [vote=nY] [commit=N]",
                "header: a node boots from a drawn log"},
               syntax_of<read_boot, print_boot>()},
    CommandRow{{"set", "set [nX] KEY VALUE", "an option, for all or one node"},
               syntax_of<read_set, print_set>()},
    CommandRow{
        {"network", "network perfect|lan|wan|lossy|adversarial", "delay, loss and duplication"},
        syntax_of<read_network, print_network>()},
    CommandRow{{"tick", "tick [N]", "lets N ticks pass"}, syntax_of<read_tick, print_tick>()},
    CommandRow{{"step", "step [N]", "lets the next N events happen"},
               syntax_of<read_step, print_step>()},
    CommandRow{{"never", "never PREDICATE for N", "runs N ticks and fails if it holds"},
               syntax_of<read_never, print_never>()},
    CommandRow{{"until", "until PREDICATE [within N]", "runs until it holds"},
               syntax_of<read_until, print_until>()},
    CommandRow{{"put", "put K V [via nX] [as cX] [term=T] [conf-ver=V] [store=nX]", "writes a key"},
               client_request<sim::Operation::kPut>()},
    CommandRow{{"get", "get K [read=index|log|lease|local]", "reads a key"},
               client_request<sim::Operation::kGet>()},
    CommandRow{{"delete", "delete K", "removes a key"}, client_request<sim::Operation::kDelete>()},
    CommandRow{{"scan", "scan K1 K2 [read=index|log|lease|local]",
                "reads the keys from K1 to K2, both included"},
               client_request<sim::Operation::kScan>()},
    CommandRow{{"cas", "cas K OLD|absent NEW", "writes a key if it is as expected"},
               client_request<sim::Operation::kCas>()},
    CommandRow{{"append", "append K V", "adds to a key's value"},
               client_request<sim::Operation::kAppend>()},
    CommandRow{{"clients",
                "clients N [reads=N/M] [keys=N] [think=A..B] [ops=put,get,…] "
                "[read=index|log|lease|local]",
                "N clients work; 0 ends it"},
               syntax_of<read_clients, print_clients>()},
    CommandRow{{"campaign", "campaign nX", "starts an election at once"},
               about_node<sim::Campaign>(tr_later("the node that shall campaign"))},
    CommandRow{{"transfer", "transfer nX", "hands leadership to nX"},
               about_node<sim::Transfer>(tr_later("the node that shall lead"))},
    CommandRow{{"forget-leader", "forget-leader nX", "lets a follower vote anew"},
               about_node<sim::ForgetLeader>(tr_later("the node that shall forget its leader"))},
    CommandRow{{"compact", "compact [nX] [to INDEX]", "the nodes shorten their logs"},
               syntax_of<read_compact, print_compact>()},
    CommandRow{{"crash",
                "crash nX [at=now|before-sync|after-sync|mid-apply|snapshot-chunk:K|io:N] "
                "[lose=unsynced|nothing|disk]",
                "a node loses power"},
               syntax_of<read_crash, print_crash>()},
    CommandRow{{"sync", "sync nX", "a node's oldest write is stored on its disk"},
               about_node<sim::Sync>(tr_later("the node whose disk shall store something"))},
    CommandRow{{"restart", "restart nX", "a node starts from its disk"},
               about_node<sim::Restart>(tr_later("the node to restart"))},
    CommandRow{{"pause", "pause nX", "a node stands still and keeps its memory"},
               about_node<sim::Pause>(tr_later("the node to pause"))},
    CommandRow{{"resume", "resume nX", "a paused node goes on"},
               about_node<sim::Resume>(tr_later("the node to resume"))},
    CommandRow{{"clock", "clock nX N/M", "the speed of a node's clock"},
               syntax_of<read_clock, print_clock>()},
    CommandRow{{"timer", "timer nX N", "its election timer fires in N own ticks"},
               syntax_of<read_timer, print_timer>()},
    CommandRow{{"partition", "partition {n1 n2} {n3 n4 n5}", "cuts all links between groups"},
               syntax_of<read_partition, print_partition>()},
    CommandRow{{"links", "links only n1-n2 n2-n3", "cuts all other links"},
               syntax_of<read_links, print_links>()},
    CommandRow{{"cut", "cut nX->nY | nX nY", "cuts one or both directions"},
               syntax_of<read_cut, print_cut>()},
    CommandRow{{"mend", "mend nX->nY | nX nY", "undoes a cut"}, syntax_of<read_mend, print_mend>()},
    CommandRow{{"heal", "heal", "all links whole, held messages go on"}, no_arguments<sim::Heal>()},
    CommandRow{{"link", "link nX->nY [delay=A..B] [loss=N/M] [dup=N/M]", "the quality of a link"},
               syntax_of<read_link, print_link>()},
    CommandRow{{"hold", "hold nX->nY", "messages wait"}, about_link<sim::Hold>()},
    CommandRow{{"release", "release nX->nY", "they go on"}, about_link<sim::Release>()},
    CommandRow{{"deliver", "deliver mK | TYPE nX->nY [nth=K]", "a message arrives now"},
               about_message<sim::Deliver>()},
    CommandRow{{"drop", "drop mK | TYPE nX->nY [nth=K]", "a message is lost"},
               about_message<sim::Drop>()},
    CommandRow{{"dup", "dup mK | TYPE nX->nY [nth=K]", "a message comes twice"},
               about_message<sim::Duplicate>()},
    CommandRow{{"delay", "delay mK | TYPE nX->nY T [nth=K]", "a message takes T ticks longer"},
               syntax_of<read_delay, print_delay>()},
    CommandRow{{"disk", "disk nX full | full-at BYTES | write-error | sync-error | ok",
                "faults of a disk; errors take [after=N] [once|always]"},
               syntax_of<read_disk, print_disk>()},
    CommandRow{
        {"mistake", "mistake NAME on|off [nX]", "a classic wrong rule, everywhere or at one node"},
        syntax_of<read_mistake, print_mistake>()},
    CommandRow{
        {"change",
         "change +nX -nX ~nX [joint=auto|implicit|explicit] | change add|remove|learner nX | "
         "change leave",
         "changes the members: + voter, - out, ~ learner"},
        syntax_of<read_change, print_change>()},
    CommandRow{{"read-index", "read-index nX", "asks the core for a read index"},
               client_request<sim::Operation::kReadIndex>()},
    CommandRow{{"bookmark", "bookmark \"text\"", "marks the present instant"},
               quoted_text<Bookmark>()},
    CommandRow{{"say", "say \"text\"", "narrates"}, quoted_text<Say>()},
    CommandRow{
        {"expect", "expect PREDICATE | [first] violation NAME | no violations | linearizable",
         "fails unless it holds"},
        expectation()},
    CommandRow{{"back", "back [N]", "takes events back", false}, {}},
};

template <class T>
constexpr bool require_row() {
  constexpr bool kHasRow = [] {
    std::uint64_t types = kTypeBit<sim::Command>;  // sim::Command needs no row; its alternatives do
    for (const CommandRow& row : kCommandTable) types |= row.syntax.types;
    return (types & kTypeBit<T>) != 0;
  }();
  static_assert(kHasRow, "the command T needs a row in kCommandTable");
  return true;
}

template <class... Types>
constexpr bool require_rows(const std::variant<Types...>*) {
  return (require_row<Types>() && ...);
}

static_assert(require_rows(kCommandTypes) && require_rows(kStatementTypes));

constexpr auto kHelp = [] {
  std::array<CommandHelp, kCommandTable.size()> help{};
  for (std::size_t i = 0; i < help.size(); ++i) help[i] = kCommandTable[i].help;
  return help;
}();

}  // namespace

std::span<const CommandRow> command_table() { return kCommandTable; }

std::span<const CommandHelp> command_help() { return kHelp; }

}  // namespace scenario
