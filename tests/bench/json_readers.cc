// Measures how long four parsers take to turn the lines of a trace into check::JsonValue:
// json_readers TRACE.jsonl. All but nlohmann reuse the memory of the line before.
#include <rapidjson/reader.h>
#include <simdjson.h>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <functional>
#include <vector>

#include "app/addons/own_raft/readers/plain_json.h"

namespace {

using check::JsonValue;
using Kind = JsonValue::Kind;

template <class T>
T& place_in(std::vector<T>& items, std::size_t at) {
  return at < items.size() ? items[at] : items.emplace_back();
}

void set_scalar(JsonValue& out, Kind kind, std::string_view text = {}) {
  out.kind = kind;
  out.text = text;
  out.items.clear();
  out.names.clear();
}

void finish(JsonValue& out, Kind kind, std::size_t count) {
  out.kind = kind;
  out.text.clear();
  out.items.resize(count);
  out.names.resize(kind == Kind::kObject ? count : 0);
}

class RapidReader : public rapidjson::BaseReaderHandler<rapidjson::UTF8<>, RapidReader> {
 public:
  bool read(std::string_view line, JsonValue& out) {
    root_ = &out;
    open_.clear();
    copy_ = line;
    rapidjson::InsituStringStream stream(copy_.data());
    constexpr unsigned kFlags = rapidjson::kParseInsituFlag | rapidjson::kParseNumbersAsStringsFlag;
    return !reader_.Parse<kFlags>(stream, *this).IsError();
  }

  bool Null() { return scalar(Kind::kNull); }
  bool Bool(bool value) { return scalar(value ? Kind::kTrue : Kind::kFalse); }
  bool RawNumber(const char* text, unsigned size, bool) {
    return scalar(Kind::kNumber, {text, size});
  }
  bool String(const char* text, unsigned size, bool) { return scalar(Kind::kText, {text, size}); }
  bool Key(const char* text, unsigned size, bool) {
    place_in(open_.back().first->names, open_.back().second).assign(text, size);
    return true;
  }
  bool StartObject() { return open(); }
  bool StartArray() { return open(); }
  bool EndObject(unsigned count) { return close(Kind::kObject, count); }
  bool EndArray(unsigned count) { return close(Kind::kList, count); }

 private:
  JsonValue& next() {
    return open_.empty() ? *root_ : place_in(open_.back().first->items, open_.back().second++);
  }
  bool scalar(Kind kind, std::string_view text = {}) {
    set_scalar(next(), kind, text);
    return true;
  }
  bool open() {
    open_.emplace_back(&next(), 0);
    return true;
  }
  bool close(Kind kind, std::size_t count) {
    finish(*open_.back().first, kind, count);
    open_.pop_back();
    return true;
  }

  rapidjson::Reader reader_;
  std::string copy_;
  JsonValue* root_ = nullptr;
  std::vector<std::pair<JsonValue*, std::size_t>> open_;  // each with its number of items so far
};

void fill(simdjson::ondemand::value from, JsonValue& out) {
  using simdjson::ondemand::json_type;
  std::size_t count = 0;
  switch (json_type(from.type())) {
    case json_type::object:
      for (simdjson::ondemand::field field : from.get_object()) {
        place_in(out.names, count) = std::string_view(field.unescaped_key());
        fill(field.value(), place_in(out.items, count++));
      }
      return finish(out, Kind::kObject, count);
    case json_type::array:
      for (simdjson::ondemand::value item : from.get_array())
        fill(item, place_in(out.items, count++));
      return finish(out, Kind::kList, count);
    case json_type::number:
      return set_scalar(out, Kind::kNumber, from.raw_json_token());
    case json_type::string:
      return set_scalar(out, Kind::kText, from.get_string());
    case json_type::boolean:
      return set_scalar(out, bool(from.get_bool()) ? Kind::kTrue : Kind::kFalse);
    default:
      return set_scalar(out, Kind::kNull);
  }
}

bool same(const JsonValue& a, const JsonValue& b) {
  return a.kind == b.kind && a.text == b.text && a.names == b.names &&
         std::equal(a.items.begin(), a.items.end(), b.items.begin(), b.items.end(), same);
}

bool read_with_nlohmann(std::string_view line, JsonValue& out) {
  auto parsed = check::parse_json_object(line);
  if (!parsed) return false;
  out = *std::move(parsed);
  return true;
}

struct Candidate {
  const char* name;
  std::function<bool(std::string_view, JsonValue&)> read;
  std::vector<double> seconds{};
};

bool agrees(const Candidate& candidate, const std::vector<std::string_view>& lines) {
  JsonValue expected, found;
  return std::all_of(lines.begin(), lines.end(), [&](std::string_view line) {
    return read_with_nlohmann(line, expected) && candidate.read(line, found) &&
           same(expected, found);
  });
}

void measure(std::vector<Candidate>& candidates, const std::vector<std::string_view>& lines) {
  constexpr std::size_t kRounds = 9;
  for (std::size_t round = 0; round < kRounds; ++round) {
    for (Candidate& candidate : candidates) {
      JsonValue object;
      const std::clock_t start = std::clock();
      for (const std::string_view line : lines) candidate.read(line, object);
      candidate.seconds.push_back(static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
    }
  }
  for (Candidate& candidate : candidates) {
    std::sort(candidate.seconds.begin(), candidate.seconds.end());
    const double median = candidate.seconds[kRounds / 2];
    std::printf("%-10s %5.0f ns a line, %.2f times ours\n", candidate.name,
                median * 1e9 / static_cast<double>(lines.size()),
                median / candidates.front().seconds[kRounds / 2]);
  }
}

}  // namespace

int main(int count, char** words) {
  simdjson::padded_string file;
  std::vector<std::string_view> lines;
  const auto keep = [&](std::uint64_t, std::string_view line) {
    lines.push_back(line);
    return ok();
  };
  if (count != 2 || simdjson::padded_string::load(words[1]).get(file) != simdjson::SUCCESS ||
      !check::for_each_line(file, keep) || lines.empty()) {
    std::fputs("usage: json_readers TRACE.jsonl\n", stderr);
    return 1;
  }
  RapidReader rapid;
  simdjson::ondemand::parser parser;
  std::vector<Candidate> candidates{
      {"ours",
       [](std::string_view line, JsonValue& out) {
         return check::read_plain_object(line, out) || read_with_nlohmann(line, out);
       }},
      {"RapidJSON", [&](std::string_view line, JsonValue& out) { return rapid.read(line, out); }},
      {"simdjson",
       [&](std::string_view line, JsonValue& out) {
         simdjson::ondemand::document document =
             parser.iterate(line, line.size() + simdjson::SIMDJSON_PADDING);
         fill(document, out);
         return true;
       }},
      {"nlohmann", read_with_nlohmann}};
  for (const Candidate& candidate : candidates) {
    if (agrees(candidate, lines)) continue;
    std::fprintf(stderr, "%s reads another value than nlohmann does\n", candidate.name);
    return 1;
  }
  measure(candidates, lines);
}
