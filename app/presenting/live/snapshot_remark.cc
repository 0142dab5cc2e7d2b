#include "app/presenting/live/snapshot_remark.h"

namespace presenting {

words::Phrase snapshot_remark(const picture::Content& content) {
  for (const picture::Message& message : content.messages) {
    const picture::Node* sender = content.node(message.from);
    if (message.kind == picture::MessageKind::kSnapshot && sender != nullptr && sender->log &&
        message.last > sender->log->compacted)
      return words::phrase("A snapshot copies the store, and {1} had applied entries 1–{2}",
                           message.from, message.last);
  }
  return {};
}

}  // namespace presenting
