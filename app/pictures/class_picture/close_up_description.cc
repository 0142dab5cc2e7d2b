// Says in words what a close-up shows.
#include "app/pictures/class_picture/description.h"
#include "app/pictures/class_picture/log_strip.h"
#include "app/pictures/class_picture/message_close_up.h"
#include "app/pictures/class_picture/node_close_up.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

// "Title: a, b, c."
class SpokenList {
 public:
  void add(const std::string& item) {
    if (!item.empty()) items_ = items_.empty() ? item : tr("{1}, {2}", items_, item);
  }
  void add(const std::string& name, const std::string& value) {
    if (!value.empty()) add(name + " " + value);
  }
  void add(const TermAndVote& both, const Content& content) {
    add("currentTerm", figure_or_unknown(both.term));
    add("votedFor", vote_name(both, content));
  }
  std::string under(const std::string& title) const {
    return items_.empty() ? title : tr("{1}: {2}.", title, items_);
  }

 private:
  std::string items_;
};

std::string spoken_memory(const NodeMemory& memory, const Content& content) {
  SpokenList list;
  list.add(memory.remark);
  list.add(memory.role);
  list.add(tr("timer"), memory.timer);
  list.add(tr("votes"), memory.votes);
  if (!memory.role.empty()) list.add("commitIndex", figure_or_unknown(memory.commit));
  if (memory.term_and_vote) list.add(*memory.term_and_vote, content);
  for (const FollowerIndexes& one : memory.followers) {
    list.add(name_in(content, one.node) + " nextIndex", figure_or_unknown(one.next));
    list.add("matchIndex", figure_or_unknown(one.match));
  }
  if (memory.log.compacted > 0)
    list.add(tr("compacted"), "1–" + std::to_string(memory.log.compacted));
  for (const Stretch& part : memory.log.stretches) list.add(entries_name(part.first, part.last));
  return list.under(memory.lost ? tr("Memory is lost") : tr("Memory"));
}

}  // namespace

std::vector<std::string> described(const NodeCloseUp& inside, const Content& content) {
  SpokenList disk, machine;
  disk.add(inside.disk.remark);
  disk.add(inside.disk.term_and_vote, content);
  if (inside.disk.commit) disk.add(tr("commit hint"), figure_or_unknown(inside.disk.commit));
  machine.add("lastApplied", figure_or_unknown(inside.machine.applied));
  for (const StoreLine& line : inside.machine.store)
    machine.add(line.unsynced ? tr("{1} ({2})", line.text, tr("not on disk")) : line.text);
  if (inside.machine.waiting > 0)
    machine.add(tr("entry {1}", inside.machine.waiting), tr("waits to be applied"));
  if (inside.machine.skipped.index > 0) {
    machine.add(words::tr("{1}: {2}", inside.machine.skipped.verdict(), words::tr("skipped")));
  }
  return {tr("Inside {1}", name_in(content, inside.node)), spoken_memory(inside.memory, content),
          tr("{1} {2}", disk.under(tr("Disk")), log_description(inside.disk.log)),
          machine.under(tr("State machine"))};
}

std::vector<std::string> described(const MessageCloseUp& message, const Content& /*content*/) {
  SpokenList fields;
  fields.add(message.route);
  fields.add(message.passage_word);
  for (const MessageField& field : message.fields) fields.add(field.name, field.value);
  std::vector<std::string> lines{fields.under(message.name)};
  for (const MessageEnd* end : {&message.sender, &message.receiver}) {
    SpokenList standing;
    standing.add(end->role);
    if (end->node.term) standing.add(tr("term {1}", end->node.term->value));
    const std::string line = standing.under(end->node.name);
    lines.push_back(end->is_client ? line : tr("{1} {2}", line, log_description(end->node.log)));
  }
  for (const MessageCheck& check : message.checks) lines.push_back(check.text);
  if (!message.answer.heading.empty())
    lines.push_back(tr("{1}: {2}.", message.answer.heading, message.answer.field));
  return lines;
}

}  // namespace picture
