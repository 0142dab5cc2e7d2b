#include "app/addons/room/host/line.h"

#include <algorithm>

#include "app/addons/room/room/wire.h"
#include "app/support/words/tr.h"

namespace host {

using words::tr;

Result<RoomAddress> parse_room_address(const std::string& text) {
  const std::size_t hash = std::min(text.find('#'), text.size());
  RoomAddress address{text.substr(0, hash), text.substr(std::min(hash + 1, text.size()))};
  const bool plain =
      std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c < '\x7F'; });
  const bool web = text.starts_with("https://") || text.starts_with("http://");
  if (!plain || !web || address.key.empty()) {
    return Error{Code::kInvalidArgument,
                 tr("expected the lecturer's address that “raftarium room” prints, such as {1}",
                    "https://example.org/desk#KEY")};
  }
  if (address.base.ends_with("/desk")) address.base.resize(address.base.rfind('/'));
  if (!address.base.ends_with('/')) address.base += '/';
  return address;
}

Result<std::string> body_or_complaint(long status, std::string body) {
  constexpr long kOk = 200, kContentTooLarge = 413;
  if (status == kOk) return body;
  const Result<room::Complaint> complaint = room::from_json<room::Complaint>(body);
  return Error{status == kContentTooLarge ? kTooLarge : Code::kUnavailable,
               complaint ? complaint->error : tr("the address answers with HTTP {1}", status)};
}

}  // namespace host
