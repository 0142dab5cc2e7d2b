// A line to the room that has served this page. page/room.js makes the requests.
#include <emscripten.h>

#include <cstdlib>

#include "app/addons/room/host/line.h"
#include "app/addons/room/window/room_line.h"
#include "app/support/words/tr.h"

// These bodies are JavaScript, which the formatter would damage.
// clang-format off
EM_JS(bool, room_is_ours, (const char* base), { return Module.room.isOurs(UTF8ToString(base)); });
EM_JS(void, room_send, (const char* base, const char* key, const char* word, bool last), {
  Module.room.send(UTF8ToString(base), UTF8ToString(key), UTF8ToString(word), Boolean(last));
});
EM_JS(int, room_status, (), { return Module.room.status; });
EM_JS(char*, room_answer, (), { return allocateUTF8(Module.room.answer); });
// clang-format on

namespace ui {
namespace {

class FetchLine final : public host::Line {
 public:
  explicit FetchLine(host::RoomAddress address) : address_(std::move(address)) {}

  void send(std::string word) override {
    room_send(address_.base.c_str(), address_.key.c_str(), word.c_str(), false);
  }
  void send_last(std::string word) override {
    room_send(address_.base.c_str(), address_.key.c_str(), word.c_str(), true);
  }
  std::optional<Result<std::string>> receive() override {
    const int status = room_status();
    if (status < 0) return std::nullopt;
    if (status == 0) return Error{Code::kUnavailable, words::tr("no connection")};
    const std::unique_ptr<char, void (*)(void*)> answer(room_answer(), std::free);
    return host::body_or_complaint(status, answer.get());
  }

 private:
  host::RoomAddress address_;
};

}  // namespace

Result<std::unique_ptr<host::Line>> open_room_line(const std::string& where) {
  RAFT_TRY_ASSIGN(host::RoomAddress address, host::parse_room_address(where));
  if (!room_is_ours(address.base.c_str()))
    return Error{
        Code::kInvalidArgument,
        words::tr(
            "A room answers only pages from its own host. Open that address in this browser, and "
            "choose “Lecture from this browser”")};
  return std::unique_ptr<host::Line>(std::make_unique<FetchLine>(std::move(address)));
}

std::string usual_room() { return ""; }
std::vector<RoomPlace> room_places() { return {}; }

}  // namespace ui
