// Reads and prints the commands of clients: single requests, and the workload.
#include "app/simulation/scenario/names.h"
#include "app/simulation/scenario/syntax.h"
#include "app/simulation/scenario/text.h"
#include "kv/command.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

constexpr Named<sim::ReadMode> kReadModeWords[] = {{sim::ReadMode::kIndex, "index"},
                                                   {sim::ReadMode::kLog, "log"},
                                                   {sim::ReadMode::kLease, "lease"},
                                                   {sim::ReadMode::kLocal, "local"}};

std::string take_limited(Cursor& c, const Phrase& what, std::uint64_t limit) {
  const std::uint64_t column = c.column();
  std::string text = c.value(what);
  if (text.size() > limit) {
    c.fail_at(column,
              phrase("{1} has {2} bytes, at most {3} are allowed", what, text.size(), limit));
  }
  return text;
}

std::string take_key(Cursor& c, const Phrase& what = phrase("a key")) {
  return take_limited(c, what, kv::kMaxKeyBytes);
}

std::string take_value(Cursor& c, const Phrase& what = phrase("a value")) {
  return take_limited(c, what, kv::kMaxValueBytes);
}

sim::ReadMode parse_read_mode(Cursor& c, const Option& option) {
  return c.option_value(option, value_named(kReadModeWords, option.value),
                        phrase("index, log, lease or local"));
}

void parse_named_option(Cursor& c, sim::Request& request, const Option& option) {
  if (option.name == "term") {
    request.term =
        c.option_value(option, to_number(option.value), phrase("a term, such as term=3"));
  } else if (option.name == "conf-ver") {
    request.conf_version =
        c.option_value(option, to_number(option.value), phrase("a number: conf-ver=1"));
  } else if (option.name == "store") {
    request.store = c.option_value(option, to_node(option.value), phrase("a node: store=n2"));
  } else if (option.name == "read" && sim::is_read(request.operation)) {
    request.read = parse_read_mode(c, option);
  } else {
    const std::string_view read =
        sim::is_read(request.operation) ? ", read=index|log|lease|local" : "";
    c.fail_at(option.column, phrase("expected an option of this request: via nX, as cX, term=T, "
                                    "conf-ver=V, store=nX{1}; found '{2}='",
                                    read, option.name));
  }
}

// Parses a list of operations, such as `put,get,cas`.
std::vector<sim::Operation> parse_operations(Cursor& c, const Option& option) {
  std::vector<sim::Operation> operations;
  std::string_view rest = option.value;
  while (true) {
    const std::size_t comma = rest.find(',');
    auto operation = value_named(kOperationWords, rest.substr(0, comma));
    if (operation == sim::Operation::kReadIndex) operation.reset();  // not allowed in a workload
    operations.push_back(c.option_value(
        option, operation, phrase("operations with commas between, such as ops=put,get,cas")));
    if (comma == std::string_view::npos) return operations;
    rest.remove_prefix(comma + 1);
  }
}

void parse_workload_option(Cursor& c, sim::WorkloadOptions& options, const Option& option) {
  if (option.name == "reads") {
    options.reads =
        c.option_value(option, to_share(option.value),
                       phrase("a ratio from 0 to 1, such as {1}", option.name + "=1/2"));
  } else if (option.name == "keys") {
    options.keys = c.option_value(option, to_positive(option.value),
                                  phrase("a number of keys from 1, such as keys=8"));
  } else if (option.name == "think") {
    options.think = c.option_value(option, to_range(option.value),
                                   phrase("a time in ticks, such as think=10..50"));
  } else if (option.name == "ops") {
    options.operations = parse_operations(c, option);
  } else if (option.name == "read") {
    options.read = parse_read_mode(c, option);
  } else {
    c.fail_at(option.column, phrase("expected reads=N/M, keys=N, think=A..B, ops=put,get,… or "
                                    "read=index|log|lease|local; found '{1}='",
                                    option.name));
  }
}

// Reads [via nX] [as cX] [term=T] [conf-ver=V] [store=nX] [read=…], in any order.
void parse_request_options(Cursor& c, sim::Request& request) {
  while (!c.at_end()) {
    if (c.take("via")) {
      request.via = c.node(phrase("the node to send to"));
    } else if (c.take("as")) {
      request.client =
          c.accept(to_numbered('c', c.next_word()), with_comma(phrase("a client, such as c1")));
    } else if (const auto option = c.option()) {
      parse_named_option(c, request, *option);
    } else {
      c.fail_here(phrase("an option (via nX, as cX, term=T, conf-ver=V, store=nX) or the end"));
    }
  }
}

std::string read_text(sim::ReadMode mode) {
  if (mode == sim::ReadMode::kDefault) return "";
  return " read=" + std::string(word_for(kReadModeWords, mode));
}

// The key and the values of a request, or the node of `read-index`.
std::string operands_text(const sim::Request& r) {
  std::string key = printed_value(r.key);
  switch (r.operation) {
    case sim::Operation::kGet:
    case sim::Operation::kDelete:
      return key;
    case sim::Operation::kPut:
    case sim::Operation::kAppend:
    case sim::Operation::kScan:
      return key + " " + printed_value(r.value);
    case sim::Operation::kCas:
      return key + " " + (r.expect ? printed_value(*r.expect) : "absent") + " " +
             printed_value(r.value);
    case sim::Operation::kReadIndex:
      return raft::node_name(r.via);
  }
  return "";
}

// Prints every option, so that a recording keeps its meaning if a default changes.
std::string workload_text(const sim::WorkloadOptions& o) {
  std::string out = " reads=" + ratio_text(o.reads) + " keys=" + std::to_string(o.keys) +
                    " think=" + sim::short_text(o.think.low) + ".." +
                    sim::short_text(o.think.high) + " ops=";
  for (const sim::Operation operation : o.operations) {
    if (out.back() != '=') out += ",";
    out += word_for(kOperationWords, operation);
  }
  return out + read_text(o.read);
}

}  // namespace

// Reads the arguments of a request, such as `put x 1 via n2`, `get x read=local` or `scan k0 k9`.
sim::Request read_request(Cursor& c, sim::Operation operation) {
  sim::Request request;
  request.operation = operation;
  switch (operation) {
    case sim::Operation::kGet:
    case sim::Operation::kDelete:
      request.key = take_key(c);
      break;
    case sim::Operation::kPut:
    case sim::Operation::kAppend:
      request.key = take_key(c);
      request.value = take_value(c);
      break;
    case sim::Operation::kScan:
      request.key = take_key(c, phrase("the first key"));
      request.value = take_key(c, phrase("the last key"));
      break;
    case sim::Operation::kCas:
      request.key = take_key(c);
      if (!c.take("absent"))
        request.expect = take_value(c, with_comma(phrase("the old value, or absent")));
      request.value = take_value(c, phrase("the new value"));
      break;
    case sim::Operation::kReadIndex:
      request.via = c.node(phrase("the node whose core is asked"));
      return request;  // `read-index` has no options
  }
  parse_request_options(c, request);
  return request;
}

std::string print_request(const sim::Request& r) {
  std::string out = operands_text(r) + read_text(r.read);
  if (r.via != raft::kNoNode && r.operation != sim::Operation::kReadIndex)
    out += " via " + raft::node_name(r.via);
  if (r.client != 0) out += " as c" + std::to_string(r.client);
  if (r.term) out += " term=" + std::to_string(*r.term);
  if (r.conf_version) out += " conf-ver=" + std::to_string(*r.conf_version);
  if (r.store) out += " store=" + raft::node_name(*r.store);
  return out;
}

// Reads the arguments in a line such as `clients 3 reads=1/4 keys=2 ops=put,get` or `clients 0`.
sim::Workload read_clients(Cursor& c) {
  sim::Workload workload;
  workload.clients =
      c.number(with_comma(phrase("a number of clients, 0 to end the workload")), 0, UINT64_MAX);
  while (workload.clients != 0 && !c.at_end()) {
    const auto option = c.option();
    if (option) {
      parse_workload_option(c, workload.options, *option);
    } else {
      c.fail_here(
          phrase("reads=N/M, keys=N, think=A..B, ops=put,get,…, "
                 "read=index|log|lease|local or the end"));
    }
  }
  return workload;
}

std::string print_clients(const sim::Workload& command) {
  return std::to_string(command.clients) +
         (command.clients == 0 ? "" : workload_text(command.options));
}

}  // namespace scenario
