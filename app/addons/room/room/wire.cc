#include "app/addons/room/room/wire.h"
#include "app/support/characters/json_writer.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <numeric>
#include <type_traits>

namespace room {
namespace {

using Json = nlohmann::json;

// Each of these lists a message's fields once, for reading and for writing.
// clang-format off
template <class F> void fields(F& f, Question& m) {
  f("id", m.id)("text", m.text)("answers", m.answers)("second", m.second)("stand", m.stand)
   ("right", m.right)("reason", m.reason)("by_run", m.by_run)("comments", m.comments);
}
template <class F> void fields(F& f, Offer& m) {
  f("line", m.line)("label", m.label)("done", m.done)("node", m.node)("peer", m.peer);
}
template <class F> void fields(F& f, Picture::Place& m) { f("node", m.node)("x", m.x)("y", m.y); }
template <class F> void fields(F& f, Picture& m) {
  f("light", m.light)("dark", m.dark)("sentence", m.sentence)("width", m.width)("height", m.height)
   ("places", m.places);
}
template <class F> void fields(F& f, Game& m) {
  f("id", m.id)("kind", m.kind)("seconds", m.seconds)("seconds_left", m.seconds_left)
   ("offers", m.offers)("outcome", m.outcome);
}
template <class F> void fields(F& f, Slide& m) {
  f("lecture", m.lecture)("language", m.language)("title", m.title)("picture", m.picture)
   ("question", m.question)("game", m.game)("acts_done", m.acts_done)("home", m.home);
}
template <class F> void fields(F& f, Souvenir& m) {
  f("id", m.id)("run", m.run)("program", m.program)("page", m.page)("minutes", m.minutes);
}
template <class F> void fields(F& f, Word& m) {
  f("slide", m.slide)("souvenir", m.souvenir)("close", m.close)("address", m.address);
}
template <class F> void fields(F& f, Act& m) { f("number", m.number)("line", m.line); }
template <class F> void fields(F& f, Report& m) {
  f("address", m.address)("code", m.code)("qr", m.qr)("phones", m.phones)("lecture", m.lecture)
   ("question", m.question)("first", m.first)("second", m.second)
   ("game", m.game)("acts", m.acts)
   ("steered", m.steered)("has_program", m.has_program)("souvenir", m.souvenir)
   ("souvenir_address", m.souvenir_address)("souvenir_qr", m.souvenir_qr)("addresses", m.addresses);
}
template <class F> void fields(F& f, Knock& m) { f("code", m.code); }
template <class F> void fields(F& f, Vote& m) {
  f("question", m.question)("second", m.second)("answer", m.answer);
}
template <class F> void fields(F& f, Choice& m) { f("game", m.game)("line", m.line); }
template <class F> void fields(F& f, PhoneState& m) {
  f("token", m.token)("version", m.version)("changes", m.changes)("picture", m.picture)
   ("address", m.address)("code", m.code)("away", m.away)("slide", m.slide)("first", m.first)
   ("second", m.second)("class_right", m.class_right)("class_votes", m.class_votes)("did", m.did)
   ("steers", m.steers)("steered", m.steered)("home", m.home);
}
template <class F> void fields(F& f, Desk& m) {
  f("version", m.version)("plays", m.plays)("has_program", m.has_program)("language", m.language)
   ("wall", m.wall)("narrow_wall", m.narrow_wall)("said", m.said)("notes", m.notes)
   ("tallies", m.tallies);
}
template <class F> void fields(F& f, Order& m) { f("order", m.order); }
template <class F> void fields(F& f, Poll& m) {
  f("lesson", m.lesson)("title", m.title)("index", m.index)("question", m.question)
   ("first", m.first)("second", m.second);
}
template <class F> void fields(F& f, Memory& m) {
  f("polls", m.polls)("lecture", m.lecture)("games", m.games)("souvenirs", m.souvenirs)
   ("invites", m.invites);
}
template <class F> void fields(F& f, Complaint& m) { f("error", m.error); }
// clang-format on

std::vector<std::string_view> names_of(Stand /*any*/) { return {"open", "closed", "decided"}; }
std::vector<std::string_view> names_of(GameKind /*any*/) { return {"gremlins", "steering"}; }

template <class T>
constexpr bool kIsPlain =
    std::is_same_v<T, bool> || std::is_same_v<T, std::uint64_t> || std::is_same_v<T, std::string>;

struct JsonWriter {
  json::Object object;

  template <class T>
  JsonWriter& operator()(const char* name, T& value) {
    object.add(name, of(value));
    return *this;
  }
  template <class T>
  static json::Value of(std::optional<T>& value) {
    return value ? of(*value) : nullptr;
  }
  template <class T>
  static json::Value of(std::vector<T>& values) {
    json::List list;
    for (T& value : values) list.add(of(value));
    return list;
  }
  template <class T>
  static json::Value of(T& value) {
    if constexpr (std::is_same_v<T, std::string>) {
      return json::verbatim(value);
    } else if constexpr (kIsPlain<T>) {
      return value;
    } else if constexpr (std::is_enum_v<T>) {
      return names_of(value)[static_cast<std::size_t>(value)];
    } else {
      JsonWriter inner;
      fields(inner, value);
      return inner.object;
    }
  }
};

struct JsonReader {
  const Json& json;
  std::string& wrong;  // the first field that is missing or has a wrong type

  template <class T>
  JsonReader& operator()(const char* name, T& value) {
    const Json nothing;
    const auto found = json.find(name);
    if (!read(found == json.end() ? nothing : *found, value) && wrong.empty()) wrong = name;
    return *this;
  }
  template <class T>
  bool read(const Json& from, std::optional<T>& value) {
    return from.is_null() || read(from, value.emplace(T{}));
  }
  template <class T>
  bool read(const Json& from, std::vector<T>& values) {
    constexpr std::size_t kMostItems = 1000;
    if (!from.is_array() || from.size() > kMostItems) return false;
    for (const Json& item : from) {
      if (!read(item, values.emplace_back())) return false;
    }
    return true;
  }
  template <class T>
  bool read(const Json& from, T& value) {
    if constexpr (kIsPlain<T>) {
      if (from.type() != Json(value).type()) return false;
      value = from.get<T>();
      return true;
    } else if constexpr (std::is_enum_v<T>) {
      std::string name;
      const std::vector<std::string_view> names = names_of(value);
      const auto found =
          read(from, name) ? std::find(names.begin(), names.end(), name) : names.end();
      if (found != names.end()) value = static_cast<T>(found - names.begin());
      return found != names.end();
    } else {
      if (!from.is_object()) return false;
      JsonReader inner{from, wrong};
      fields(inner, value);
      return wrong.empty();
    }
  }
};

// The lecturer's program and the room may be of different versions. The pages come from the room.
template <class Message>
constexpr bool kHasVersion = std::is_same_v<Message, Word> || std::is_same_v<Message, Report>;

}  // namespace

std::uint64_t Poll::votes_now() const {
  const std::vector<std::uint64_t>& votes = question.second ? second : first;
  return std::accumulate(votes.begin(), votes.end(), std::uint64_t{0});
}

template <class Message>
std::string to_json(const Message& message) {
  Message copy = message;
  JsonWriter writer;
  if constexpr (kHasVersion<Message>) writer.object.add("raftarium_room", kWireVersion);
  fields(writer, copy);
  return writer.object.text();
}

template <class Message>
Result<Message> from_json(std::string_view text) {
  const Json json = Json::parse(text, nullptr, false);
  if (!json.is_object()) return Error{Code::kInvalidArgument, "expected a JSON object"};
  std::string wrong;
  JsonReader reader{json, wrong};
  if constexpr (kHasVersion<Message>) {
    std::uint64_t version = 0;
    reader("raftarium_room", version);
    if (wrong.empty() && version != kWireVersion)
      return Error{Code::kVersion, "the room and the lecturer need the same version of Raftarium"};
  }
  Message message;
  fields(reader, message);
  if (!wrong.empty())
    return Error{Code::kInvalidArgument, "the field '" + wrong + "' is missing or wrong"};
  return message;
}

template std::string to_json(const Word&);
template std::string to_json(const Report&);
template std::string to_json(const PhoneState&);
template std::string to_json(const Desk&);
template std::string to_json(const Memory&);
template std::string to_json(const Complaint&);
template Result<Word> from_json(std::string_view);
template Result<Report> from_json(std::string_view);
template Result<Knock> from_json(std::string_view);
template Result<Vote> from_json(std::string_view);
template Result<Choice> from_json(std::string_view);
template Result<Order> from_json(std::string_view);
template Result<Memory> from_json(std::string_view);
template Result<Complaint> from_json(std::string_view);

}  // namespace room
