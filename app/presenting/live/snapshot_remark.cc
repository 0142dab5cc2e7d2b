#include "app/presenting/live/snapshot_remark.h"

namespace presenting {

words::Phrase snapshot_remark(const class_picture::Content& content) {
  for (const class_picture::Message& message : content.messages) {
    const class_picture::Node* sender = content.node(message.from);
    if (message.kind == class_picture::MessageKind::kSnapshot && sender != nullptr && sender->log &&
        message.last > sender->log->compacted)
      return words::phrase("A snapshot copies the store, and {1} had applied entries 1–{2}",
                           message.from, message.last);
  }
  return {};
}

}  // namespace presenting
