#include "app/simulation/scenario/spelling.h"

#include <algorithm>
#include <utility>

#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/meant.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

using characters::as_meant;

constexpr std::size_t kNowhere = std::string::npos;
constexpr std::string_view kRequestVerbs = "put get delete scan cas append";

std::string with_each_replaced(std::string text, std::string_view old, std::string_view by) {
  for (std::size_t at = text.find(old); at != kNowhere; at = text.find(old, at + by.size()))
    text.replace(at, old.size(), by);
  return text;
}

// Replaces `count` words from `at` on by the words of `text`.
LineWords spliced(const LineWords& words, std::size_t at, std::size_t count,
                  std::string_view text) {
  std::string line;
  for (std::size_t i = 0; i < std::min(at, words.size()); ++i) line += words[i] + " ";
  return words_of_line(line + std::string(text) + " " + line_of_words(words, at + count));
}

// Returns the index of the word at which the parser stops, or kNowhere if it takes the line.
std::size_t first_wrong_word(const LineWords& words) {
  const std::string line = line_of_words(words);
  const ParsedLine parsed = parse_as_written(line);
  if (parsed.statement) return kNowhere;
  const LexedLine lexed = lex(line);
  if (!parsed.error || parsed.error->column >= lexed.end_column) return words.size();
  std::size_t at = 0;
  while (at + 1 < lexed.tokens.size() && lexed.tokens[at + 1].column <= parsed.error->column) ++at;
  return at;
}

bool is_option_name(const std::string& word) {
  const std::vector<sim::OptionValue> options = sim::option_values({}, raft::kNoNode);
  return std::any_of(options.begin(), options.end(),
                     [&word](const sim::OptionValue& one) { return one.key == word; });
}

class Respeller {
 public:
  Respeller(std::string_view line, const sim::ClusterView* view)
      : line_(line), view_(view), words_(words_of_line(line)) {}

  Spelling run() {
    if (word(0) == ">") splice(0, 1, "");
    if (words_.empty()) return {};
    read_verb();
    read_arguments();
    if (out_.lines.empty() && !words_.empty()) add_line(words_);
    return std::move(out_);
  }

 private:
  // Returns the word in lower case, or "" after the last one.
  std::string word(std::size_t at) const { return at < words_.size() ? as_meant(words_[at]) : ""; }
  bool verb_is(std::string_view verbs) const { return is_listed(word(0), verbs); }
  void splice(std::size_t at, std::size_t count, const std::string& text) {
    words_ = spliced(words_, at, count, text);
  }
  void doubt(const Phrase& why) {
    if (out_.doubt.empty()) out_.doubt = why;
  }
  void strip_end(std::size_t at, const char* signs) {
    if (at < words_.size())
      splice(at, 1, words_[at].substr(0, words_[at].find_last_not_of(signs) + 1));
  }
  // For commands without keys or texts. Returns the words from `at` on, without those that say
  // nothing.
  std::string plain_rest(std::size_t at, std::string_view idle = "") const {
    const LineWords rest =
        words_of_line(with_each_replaced(as_meant(line_of_words(words_, at)), ",", " "));
    std::string text;
    for (std::size_t i = 0; i < rest.size(); ++i) {
      // In `crash 2 nodes`, the last word does say something.
      const bool may_go = i + 1 < rest.size() || text == " all";
      if (may_go && (is_listed(rest[i], "the a current and & node nodes server servers") ||
                     is_listed(rest[i], idle)))
        continue;
      text += " " + rest[i];
    }
    return with_each_replaced(text, " all followers", " followers");
  }

  void read_verb() {
    const std::string verb = usual_verb(word(0)).text;
    // A sign at the end of a value or a text belongs to it.
    if (!is_listed(verb, "put cas append delete say bookmark")) {
      strip_end(words_.size() - 1, is_listed(verb, kRequestVerbs) ? "?" : "?.!;");
      if (const auto whole = usual_phrase(as_meant(line_of_words(words_)))) {
        words_ = words_of_line(whole->text);
        doubt(Phrase::of_key(std::string(whole->doubt)));
      }
    }
    if (words_.size() == 2 && to_node(word(0))) std::swap(words_[0], words_[1]);  // n2 crashes
    if (verb_is("wait run tick") && is_listed(word(1), "until for"))
      splice(0, 2, word(1) == "for" && to_duration(word(2)) ? "tick" : "until");
    if (words_.empty()) return;
    if (word(0).find('=') != kNowhere || word(1) == "=" || is_option_name(word(0))) {
      doubt(phrase("expected a command"));
      splice(0, 0, word(0).find("+=") != kNowhere ? "append" : "set");
    }
    if (verb_is("timeout") && to_number(word(1))) {
      doubt(phrase("a number can be a node or a time here"));
      splice(0, 1, "set election-tick");
    }
    const UsualWords usual = usual_verb(with_each_replaced(word(0), "_", "-"));
    doubt(Phrase::of_key(std::string(usual.doubt)));
    other_verb_ = usual.text != word(0);
    splice(0, 1, usual.text);
  }

  void read_arguments() {
    if (verb_is(kRequestVerbs)) return read_request();
    if (verb_is("say bookmark")) return read_text();
    if (verb_is("set")) return read_option();
    if (verb_is("until never expect")) return read_condition();
    if (verb_is("partition")) return read_groups();
    if (verb_is("add remove")) return read_members();
    if (verb_is("cut mend heal isolate reconnect hold release link drop")) return read_link();
    if (verb_is("tick step")) return read_count();
    if (verb_is("compact") && words_.size() == 2 && to_number(word(1))) {
      doubt(phrase("this can mean an entry (compact to {1}) or a node (compact n{1})", word(1)));
      splice(1, 0, "to");
    }
    if (verb_is("transfer")) splice(1, words_.size(), plain_rest(1, "from to"));
    if (verb_is("transfer") && words_.size() == 3) {
      doubt(phrase("name only the node that shall lead"));
      splice(1, 1, "");
    }
    if (verb_is("mistake")) {
      splice(1, words_.size(), plain_rest(1, "at"));
      if (word(3) == "all") splice(3, 1, "");
      add_line_for_each_node(3, 0);
    }
    if (!verb_is(
            "crash restart pause resume campaign forget-leader sync read-index disk clock timer"))
      return;
    if (view_ != nullptr && words_.size() == 1 && verb_is("restart resume") &&
        std::none_of(view_->nodes.begin(), view_->nodes.end(),
                     [this](const sim::NodeView& node) { return applies_to(word(0), node); }))
      doubt(verb_is("restart") ? phrase("no node is down") : phrase("no node is paused"));
    splice(1, words_.size(), plain_rest(1, word(1) == "at" || word(1) == "on" ? word(1) : ""));
    add_line_for_each_node(1, verb_is("clock timer") ? 1 : 0);
  }

  // Turns `x=1`, `x = 1`, `x= 1` and `x, 1` into two words.
  void split_pair(std::size_t at, char sign) {
    if (at >= words_.size()) return;
    if (word(at + 1) == std::string(1, sign) && at + 2 < words_.size())
      return splice(at + 1, 1, "");
    const std::string pair = words_[at];
    if (pair.front() == '"') return;
    if (pair.find(sign) == kNowhere) sign = ',';
    const std::size_t middle = pair.find(sign);
    if (middle == kNowhere || middle == 0) return;
    const std::string value = pair.substr(middle + 1);
    if (value.find(sign) != kNowhere) doubt(phrase("it is not clear where the key ends"));
    splice(at, 1,
           pair.substr(0, middle) + " " + (value.starts_with('#') ? in_quotes(value) : value));
  }

  // A log's cards show an append as x+=1, and a cas as x:1→2.
  void read_card() {
    if (words_.size() < 2 || words_[1].front() == '"') return;
    if (word(2) == "+=") {
      words_[1] += "+=";
      words_.erase(words_.begin() + 2);
    }
    std::string card = words_[1];
    const std::size_t plus = card.find("+="), arrow = card.find("→"), colon = card.find(':');
    if (verb_is("put append") && plus != kNowhere) {
      if (verb_is("put")) doubt(phrase("put replaces a value, and append adds to it"));
      splice(0, 2, "append " + card.erase(plus + 1, 1));
    } else if (verb_is("cas") && arrow != kNowhere && colon < arrow && colon == card.rfind(':')) {
      splice(1, 1, with_each_replaced(card.replace(colon, 1, "="), "→", " "));
    }
  }

  // In `read n2` and `write to leader x=1`, the word after the verb is hardly a key.
  void doubt_keyword_as_key() {
    const std::string first = word(1);
    const std::size_t at = is_listed(first, "via to from at on through") ? 2 : 1;
    const bool names_node =
        to_node(word(at)) || is_listed(word(at), "leader follower followers all");
    const bool names_mode = verb_is("get") && is_listed(first, "index log lease local");
    if (!other_verb_ || (at == 1 && !names_node && !names_mode)) return;
    doubt(phrase("expected a key; if {1} is one, put it in quotes", first));
    if (!names_node && !names_mode) return splice(1, 1, "");
    std::string rest = line_of_words(words_, at + 1);
    if (first == "index" && to_node_loosely(word(2))) return splice(0, 2, "read-index");
    if (rest.empty()) rest = verb_is("put") ? "x 1" : "x";
    splice(1, words_.size(), rest + (names_node ? " via " : " ") + word(at));
  }

  // What is left of `x,y`, `x:=1` or `x =1` must not become a key or a value unnoticed.
  void doubt_stray_signs() {
    if (words_.size() < 2) return;
    const std::string key = words_[1];
    const std::size_t end = std::min(key.find_first_of(",="), key.find_last_not_of(":+-*!<>") + 1);
    if (key.front() != '"' && end < key.size()) {
      doubt(phrase("it is not clear where the key ends; put it in quotes"));
      splice(1, 1, key.substr(0, end));
    }
    if (verb_is("put append") && word(2).starts_with('=')) {
      doubt(phrase("it is not clear where the value begins; put it in quotes"));
      splice(2, 1, words_[2].substr(1));
    }
  }

  void read_request() {
    if (word(1) == "(" && words_.back() == ")") {
      words_.pop_back();
      splice(1, 1, "");
    }
    doubt_keyword_as_key();
    read_card();
    std::size_t options = 2;
    if (!verb_is("get delete")) {
      split_pair(1, verb_is("append") && word(1).find('+') != kNowhere ? '+' : '=');
      options = verb_is("cas") ? 4 : 3;
    }
    doubt_stray_signs();
    if (verb_is("cas scan") && word(options - 1) == "to" && words_.size() > options)
      splice(options - 1, 1, "");
    if (verb_is("cas") && word(2).ends_with(','))
      doubt(phrase("a comma would be part of the old value"));
    for (std::size_t at = options; at < words_.size(); ++at) {
      if (is_listed(word(at), "index log lease local")) splice(at, 1, "read=" + word(at));
    }
    for (std::size_t at = options; at + 1 < words_.size(); ++at) {
      if (!is_listed(word(at), "via to from at on through")) continue;
      if (word(at) != "via" && to_number(word(at + 1)))
        doubt(phrase("{1} can be a node or a value", word(at + 1)));
      splice(at, words_.size(), "via" + plain_rest(at + 1));
      return add_line_for_each_node(at + 1, 0);
    }
  }

  void read_text() {
    if (words_.size() < 2 || line_.find('"') != kNowhere) return;
    if (words_.size() == 2 && words_[1].front() == '"') return;
    const std::string plain = characters::with_plain_blanks(line_);
    const std::string text = plain.substr(0, std::min(plain.find(" #"), plain.find("\t#")));
    const std::size_t blank = text.find_first_of(" \t", text.find_first_not_of("> \t"));
    if (blank != kNowhere)
      splice(1, words_.size(), in_quotes(characters::shown_part(text.substr(blank))));
  }

  void read_option() {
    if (words_.size() > 3 && is_listed(word(words_.size() - 2), "to ="))
      splice(words_.size() - 2, 1, "");
    if (words_.empty()) return;
    if (words_.back().find('=') != kNowhere) split_pair(words_.size() - 1, '=');
    if (words_.size() < 3) return;
    const std::size_t at = words_.size() - 2;
    const std::string key = with_each_replaced(word(at), "_", "-");
    for (const sim::OptionValue& option : sim::option_values({}, raft::kNoNode)) {
      if (key != option.key && key != with_each_replaced(option.key, "-", "")) continue;
      std::string value = word(at + 1);
      if (is_listed(option.value, "on off")) {
        if (is_listed(value, "true yes 1")) value = "on";
        if (is_listed(value, "false no 0")) value = "off";
      }
      splice(at, 2, option.key + " " + value);
      splice(1, words_.size(), plain_rest(word(1) == "all" ? 2 : 1));
      return add_line_for_each_node(1, 2);
    }
  }

  // `until applied all >= 2` asks this of each node. So does `applied all <= commit all`.
  void read_condition() {
    if (to_node_loosely(word(1)) &&
        is_listed(plain_rest(2, "is becomes").erase(0, 1), "leader leads"))
      return splice(1, words_.size(), "leader " + word(1));
    if (word(2) != "all" || verb_is("never")) return;
    std::size_t end = 3;
    for (; end < words_.size() && word(end) != "within"; ++end) {
      if (is_listed(word(end), "and or")) return;
    }
    const std::string rest = line_of_words(spliced(words_, end, words_.size(), ""), 3);
    const bool is_own = end == 6 && word(5) == "all" && !is_listed(word(1), "value match next");
    std::string all;
    for (const std::string& node : nodes_named("all"))
      all += (all.empty() ? "" : " and ") + word(1) + " " + node + " " +
             (is_own ? rest.substr(0, rest.size() - 3) + node : rest);
    splice(1, end - 1, all);
  }

  void read_count() {
    if (words_.size() == 3 &&
        is_listed(word(2), verb_is("tick") ? "tick ticks" : "event events steps"))
      words_.pop_back();
    if (word(1).starts_with('.')) splice(1, 1, "0" + word(1));
  }

  void read_groups() {
    std::string text = as_meant(line_of_words(words_, 1));
    for (const char* sign : {"{", "}", "[", "]", "(", ")", "/", ";", " from ", " vs ", "|"})
      text = with_each_replaced(text, sign, " | ");
    // n1,n2 n3,n4,n5
    if (text.find('|') == kNowhere && text.find(',') != kNowhere && text.find(", ") == kNowhere)
      text = with_each_replaced(text, " ", " | ");
    // n1 n2, n3 n4 n5
    const bool has_groups = text.find('|') != kNowhere;
    if (!has_groups && words_.size() > 3 && std::count(text.begin(), text.end(), ',') == 1)
      text = with_each_replaced(text, ",", " | ");
    // A missing brace may be a line that is not finished.
    if (std::count(words_.begin(), words_.end(), "{") !=
        std::count(words_.begin(), words_.end(), "}"))
      doubt(phrase("expected a } for each {"));
    const LineWords written = words_;
    splice(1, words_.size(), text);
    const LineWords rest = words_of_line(plain_rest(1) + " |");
    if (!has_groups && rest.size() > 2)
      doubt(phrase("it is not clear which nodes stay together: put each group in braces"));
    std::string groups, group;
    for (const std::string& one : rest) {
      if (is_listed(one, "rest others") && group.empty()) continue;
      if (one != "|") {
        const LineWords nodes = one == "all" ? LineWords() : nodes_named(one);
        group += " " + (nodes.empty() ? one : line_of_words(nodes));
      } else if (!group.empty()) {
        groups += " {" + std::exchange(group, "") + "}";
      }
    }
    words_ = groups.empty() ? written : words_of_line("partition" + groups);
  }

  void read_members() {
    if (to_number(word(1).substr(0, 1))) doubt(phrase("a number can be a node or a key here"));
    std::string line = "change";
    for (const std::string& one : words_of_line(plain_rest(1))) {
      if (nodes_named(one).empty() && !is_listed(one, "node another a")) {
        doubt(phrase("add and remove take nodes; put and delete take keys"));
        splice(0, 1, verb_is("add") ? "put" : "delete");
        return read_request();
      }
      line += (verb_is("add") ? " +" : " -") + one;
    }
    words_ = words_of_line(line);
  }

  void read_link() {
    std::string text = plain_rest(1, "link between from");
    for (const char* both : {"<->", "↔", " - "}) text = with_each_replaced(text, both, "-");
    for (const char* arrow : {" to ", " ->", "-> "}) text = with_each_replaced(text, arrow, "->");
    splice(1, words_.size(), with_each_replaced(text, " - ", "-"));
    const bool directed = word(1).find("->") != kNowhere;
    if (verb_is("drop") && directed) {
      doubt(phrase("drop loses one message, and cut loses all messages on a link"));
      splice(0, 1, "cut");
    }
    if (verb_is("hold release link drop")) return;
    const bool cuts = verb_is("cut isolate"), takes_links = verb_is("cut mend");
    if (!cuts && (words_.size() == 1 || line_of_words(words_, 1) == "all")) {
      words_ = {"heal"};
      return;
    }
    splice(0, 1, cuts ? "cut" : "mend");
    if (word(1).find('-') != kNowhere) {
      for (std::size_t at = 1; at < words_.size(); ++at) {
        const std::string link = word(at);
        add_line(words_of_line(
            word(0) + " " +
            (link.find('>') != kNowhere ? link : with_each_replaced(link, "-", " "))));
      }
      return;
    }
    if (words_.size() == 3 && !takes_links && line_.find(',') == kNowhere)
      return doubt(phrase(
          "this can mean one link or two nodes: write n1-n2 for a link, and n1, n2 for nodes"));
    if (words_.size() == 1 || (takes_links && words_.size() > 2)) return;
    if (takes_links && cuts) doubt(phrase("a link has two ends; * stands for all other nodes"));
    words_.emplace_back("*");
    add_line_for_each_node(1, 1);
  }

  // Without a leader, returns a stand-in that the line does not name itself.
  std::string leader_name() const {
    if (view_ != nullptr && view_->leader != raft::kNoNode) return raft::node_name(view_->leader);
    char digit = '1';
    while (digit < '9' && line_.find(digit) != kNowhere) ++digit;
    return {'n', digit};
  }

  void note_leader() {
    out_.needs_cluster = view_ == nullptr;
    if (view_ != nullptr && view_->leader == raft::kNoNode)
      doubt(phrase("no node leads now: name a node"));
  }

  // Returns no node if the word is not about nodes.
  LineWords nodes_named(const std::string& name) {
    if (const auto node = to_node_loosely(name)) return {raft::node_name(*node)};
    if (name == "leader") {
      note_leader();
      return {leader_name()};
    }
    if (!is_listed(name, "all everyone * followers follower")) return {};
    if (name == "follower") doubt(phrase("it is not clear which follower is meant"));
    out_.needs_cluster = view_ == nullptr;
    if (view_ == nullptr) return {verb_is("partition") ? "n9" : "n1"};
    LineWords nodes;
    for (const sim::NodeView& node : view_->nodes) {
      if (applies_to(word(0), node) &&
          (name.front() != 'f' || node.role == sim::RoleName::kFollower))
        nodes.push_back(raft::node_name(node.id));
    }
    if (!nodes.empty()) return nodes;
    doubt(phrase("{1} applies to no node now", word(0)));
    return {"n1"};
  }

  // The list of nodes begins at `at`. The last `kept` words of the line are no nodes.
  void add_line_for_each_node(std::size_t at, std::size_t kept) {
    LineWords nodes;
    std::size_t end = at;
    for (; end + kept < words_.size(); ++end) {
      const LineWords named = nodes_named(word(end));
      if (named.empty()) break;
      // `followers 2 3` may be meant as only these two.
      if (end > at && is_listed(word(end - 1), "all followers"))
        doubt(phrase("write either {1} or the names of nodes", word(end - 1)));
      for (const std::string& node : named) {
        if (std::count(nodes.begin(), nodes.end(), node) == 0) nodes.push_back(node);
      }
    }
    for (const std::string& node : nodes) {
      add_line(spliced(words_, at, end - at, node));
      // Refuse the whole line, rather than stop in the middle of it.
      if (view_ == nullptr || nodes.size() == 1) continue;
      const sim::NodeView* const found = view_->node(*to_node(node));
      if (found == nullptr) {
        doubt(phrase("there is no node {1}", node));
      } else if (!applies_to(word(0), *found)) {
        doubt(phrase("{1} does not apply to {2} now", word(0), node));
      }
    }
  }

  // Respells each node in a word such as `1->leader` or `+6`.
  std::string with_usual_nodes(const std::string& text) const {
    std::string usual;
    for (std::size_t at = 0; at < text.size();) {
      const std::size_t end = std::min(text.find_first_of("->+~=, ", at), text.size());
      std::string name = text.substr(at, end - at);
      if (name == "leader") name = leader_name();
      if (name == "all") name = "*";
      if (const auto node = to_node_loosely(name)) name = raft::node_name(*node);
      usual += name + text.substr(end, 1);
      at = end + 1;
    }
    return usual;
  }

  // Changes the word at which the parser stops, if the parser then gets further. Keys and values
  // never stop it, so they stay as they are.
  bool mend_wrong_word(LineWords& words) {
    const std::size_t at = first_wrong_word(words);
    if (at == kNowhere || at == 0) return false;
    const std::string written = at < words.size() ? words[at] : "";
    const auto helps = [&](const std::string& text) {
      LineWords other = spliced(words, at, 1, text);
      const std::size_t next = first_wrong_word(other);
      if (other.empty() || (next != kNowhere && other.size() - next >= words.size() - at))
        return false;
      words = std::move(other);
      return true;
    };
    if (words[at - 1] == "leader" && helps("any " + written)) return true;
    if (written.empty() || written.front() == '"') return false;
    const std::string lower = as_meant(written), apart = with_each_replaced(lower, ",", " ");
    if (helps(lower)) return true;
    // A comma between digits may be meant as a decimal point.
    if (!verb_is("tick step delay clock timer") && helps(apart)) return true;
    if (is_listed(lower, "== is") && helps("=")) return true;
    // n1>=2
    const std::size_t sign = lower.find_first_of("<>=!"),
                      number = lower.find_first_not_of("<>=!", sign);
    if (verb_is("until never expect") && number != kNowhere && to_number(lower.substr(number)) &&
        helps(lower.substr(0, sign) + " " + lower.substr(sign, number - sign) + " " +
              lower.substr(number)))
      return true;
    if (!helps(with_usual_nodes(apart))) return false;
    if (lower.find("leader") != kNowhere) note_leader();
    return true;
  }

  void add_line(LineWords words) {
    while (mend_wrong_word(words)) {
    }
    if (words.empty()) doubt(phrase("the line is too long"));
    out_.lines.push_back(line_of_words(words));
  }

  std::string_view line_;
  const sim::ClusterView* view_;
  LineWords words_;
  bool other_verb_ = false;  // the line began with another word for its command
  Spelling out_;
};

}  // namespace

Spelling usual_spelling(std::string_view line, const sim::ClusterView* view) {
  return Respeller(line, view).run();
}

}  // namespace scenario
