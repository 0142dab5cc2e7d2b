// The file dialog of the XDG desktop portal, org.freedesktop.portal.FileChooser. A call returns the
// path of a request at once; a signal on that path brings the answer.
#include <dbus/dbus.h>
#include <dlfcn.h>
#include <unistd.h>

#include <charconv>
#include <chrono>
#include <cstdlib>
#include <functional>
#include <optional>

#include "app/support/os/posix/choosers.h"

namespace os {
namespace {

constexpr const char* kService = "org.freedesktop.portal.Desktop";
constexpr const char* kRequest = "org.freedesktop.portal.Request";

// libdbus is loaded on first use. Linking it would add a fifth to the start-up of every command.
void* libdbus() {
  static void* const library = ::dlopen("libdbus-1.so.3", RTLD_LAZY);
  return library;
}
// DBUS(free) is dbus_free in that library.
#define DBUS(name) reinterpret_cast<decltype(&dbus_##name)>(::dlsym(libdbus(), "dbus_" #name))

// Returns the session bus's address, or "" if there is none. By default libdbus would start a bus.
std::string bus_address() {
  if (libdbus() == nullptr) return "";
  const char* const named = std::getenv("DBUS_SESSION_BUS_ADDRESS");
  if (named != nullptr) return std::string_view(named).starts_with("autolaunch:") ? "" : named;
  const char* const folder = std::getenv("XDG_RUNTIME_DIR");
  if (folder == nullptr) return "";
  const std::string socket = std::string(folder) + "/bus";
  if (::access(socket.c_str(), F_OK) != 0) return "";
  char* const escaped = DBUS(address_escape_value)(socket.c_str());
  std::string address = escaped == nullptr ? "" : std::string("unix:path=") + escaped;
  DBUS(free)(escaped);
  return address;
}

// Writes the arguments of a message.
class Arguments {
 public:
  using Fill = std::function<void(Arguments&)>;

  explicit Arguments(DBusMessage* message) { DBUS(message_iter_init_append)(message, &at_); }

  // libdbus aborts on invalid UTF-8, which a file name may contain.
  void text(const std::string& value) {
    const char* const chars = DBUS(validate_utf8)(value.c_str(), nullptr) != 0 ? value.c_str() : "";
    DBUS(message_iter_append_basic)(&at_, DBUS_TYPE_STRING, &chars);
  }
  void number(dbus_uint32_t value) {
    DBUS(message_iter_append_basic)(&at_, DBUS_TYPE_UINT32, &value);
  }
  void truth(dbus_bool_t value) {
    DBUS(message_iter_append_basic)(&at_, DBUS_TYPE_BOOLEAN, &value);
  }
  void path_as_bytes(const std::string& value) {
    within(DBUS_TYPE_ARRAY, "y", [&](Arguments& bytes) {
      const char* const chars = value.c_str();
      DBUS(message_iter_append_fixed_array)
      (&bytes.at_, DBUS_TYPE_BYTE, &chars, static_cast<int>(value.size() + 1));
    });
  }
  void within(int type, const char* signature, const Fill& fill) {
    Arguments inner;
    DBUS(message_iter_open_container)(&at_, type, signature, &inner.at_);
    fill(inner);
    DBUS(message_iter_close_container)(&at_, &inner.at_);
  }
  void option(const std::string& name, const char* signature, const Fill& fill) {
    within(DBUS_TYPE_DICT_ENTRY, nullptr, [&](Arguments& entry) {
      entry.text(name);
      entry.within(DBUS_TYPE_VARIANT, signature, fill);
    });
  }

 private:
  Arguments() = default;
  DBusMessageIter at_{};
};

void add_filter(Arguments& filters, const std::string& name,
                const std::vector<std::string>& patterns) {
  filters.within(DBUS_TYPE_STRUCT, nullptr, [&](Arguments& filter) {
    filter.text(name);
    filter.within(DBUS_TYPE_ARRAY, "(us)", [&](Arguments& all) {
      for (const std::string& pattern : patterns) {
        all.within(DBUS_TYPE_STRUCT, nullptr, [&](Arguments& one) {
          one.number(0);  // a pattern, not a media type
          one.text(pattern);
        });
      }
    });
  });
}

void add_options(Arguments& options, const FileQuestion& question) {
  options.option("current_folder", "ay",
                 [&](Arguments& value) { value.path_as_bytes(question.folder); });
  if (question.for_folder)
    return options.option("directory", "b", [](Arguments& value) { value.truth(1); });
  if (question.saving)
    options.option("current_name", "s", [&](Arguments& value) { value.text(question.name); });
  std::vector<std::string> patterns;
  patterns.reserve(question.endings.size());
  for (const std::string& ending : question.endings) patterns.push_back("*." + ending);
  options.option("filters", "a(sa(us))", [&](Arguments& value) {
    value.within(DBUS_TYPE_ARRAY, "(sa(us))", [&](Arguments& filters) {
      add_filter(filters, question.kind, patterns);
      add_filter(filters, question.all, {"*"});
    });
  });
}

std::string parent_of(const FileQuestion& question) {
  if (question.window == 0) return "";
  char digits[16];
  char* const end = std::to_chars(digits, digits + sizeof digits, question.window, 16).ptr;
  return "x11:" + std::string(digits, end);
}

// Returns nullopt unless the URI names a local file.
std::optional<std::string> path_of_uri(std::string_view uri) {
  constexpr std::string_view kScheme = "file://";
  if (!uri.starts_with(kScheme) || uri.substr(kScheme.size(), 1) != "/") return std::nullopt;
  std::string path;
  for (std::size_t at = kScheme.size(); at < uri.size(); ++at) {
    auto byte = static_cast<unsigned char>(uri[at]);
    if (byte == '%') {
      if (at + 2 >= uri.size()) return std::nullopt;
      const char* const digits = &uri[at + 1];
      if (std::from_chars(digits, digits + 2, byte, 16).ptr != digits + 2 || byte == 0)
        return std::nullopt;
      at += 2;
    }
    path += static_cast<char>(byte);
  }
  return path;
}

// The first of "uris" among the results, whose type is a{sv}. Empty: there is none.
std::string_view first_uri(DBusMessageIter& results) {
  DBusMessageIter entries, entry, value, uris;
  DBUS(message_iter_recurse)(&results, &entries);
  for (; DBUS(message_iter_get_arg_type)(&entries) == DBUS_TYPE_DICT_ENTRY;
       DBUS(message_iter_next)(&entries)) {
    const char* text = nullptr;
    DBUS(message_iter_recurse)(&entries, &entry);
    DBUS(message_iter_get_basic)(&entry, &text);
    if (std::string_view(text) != "uris") continue;
    DBUS(message_iter_next)(&entry);
    DBUS(message_iter_recurse)(&entry, &value);
    if (DBUS(message_iter_get_arg_type)(&value) != DBUS_TYPE_ARRAY) break;
    DBUS(message_iter_recurse)(&value, &uris);
    if (DBUS(message_iter_get_arg_type)(&uris) != DBUS_TYPE_STRING) break;
    DBUS(message_iter_get_basic)(&uris, &text);
    return text;
  }
  return "";
}

// `at_once` means that the response came too quickly for the user to have seen a dialog.
FileAnswer read_response(DBusMessage* signal, bool at_once) {
  if (DBUS(message_has_signature)(signal, "ua{sv}") == 0) return {FileAnswer::Kind::kFailed};
  DBusMessageIter at;
  DBUS(message_iter_init)(signal, &at);
  dbus_uint32_t response = 0;
  DBUS(message_iter_get_basic)(&at, &response);
  DBUS(message_iter_next)(&at);
  // 1 is Cancel, 2 any other end: GTK's dialog was closed with Esc, or no dialog could be shown.
  if (response == 2 && at_once) return {FileAnswer::Kind::kFailed};
  if (response != 0) return {FileAnswer::Kind::kCancelled};
  const auto path = path_of_uri(first_uri(at));
  return path ? FileAnswer{FileAnswer::Kind::kChosen, *path}
              : FileAnswer{FileAnswer::Kind::kFailed};
}

class PortalChooser final : public Chooser {
 public:
  // Takes a private connection that has not said Hello yet.
  PortalChooser(DBusConnection* bus, const FileQuestion& question) : bus_(bus) {
    // There is no need to wait for replies, because the bus handles messages in order.
    send(to_bus("Hello"));
    watch("interface='org.freedesktop.portal.Request',member='Response'");
    watch("member='NameOwnerChanged',arg0='org.freedesktop.portal.Desktop',arg2=''");
    DBusMessage* const call = DBUS(message_new_method_call)(
        kService, "/org/freedesktop/portal/desktop", "org.freedesktop.portal.FileChooser",
        question.saving ? "SaveFile" : "OpenFile");
    Arguments arguments(call);
    arguments.text(parent_of(question));
    arguments.text(question.title);
    arguments.within(DBUS_TYPE_ARRAY, "{sv}",
                     [&](Arguments& options) { add_options(options, question); });
    call_ = send(call);
  }
  ~PortalChooser() override {
    if (!request_.empty()) {
      send(DBUS(message_new_method_call)(kService, request_.c_str(), kRequest, "Close"));
      DBUS(connection_flush)(bus_);
    }
    DBUS(connection_close)(bus_);
    DBUS(connection_unref)(bus_);
  }
  PortalChooser(const PortalChooser&) = delete;
  PortalChooser& operator=(const PortalChooser&) = delete;

  FileAnswer poll() override {
    ++polls_;
    const bool connected = DBUS(connection_read_write)(bus_, 0) != 0;
    while (DBusMessage* const message = DBUS(connection_pop_message)(bus_)) {
      FileAnswer answer = read(message);
      DBUS(message_unref)(message);
      if (answer.kind == FileAnswer::Kind::kNotYet) continue;
      request_.clear();
      return answer;
    }
    return {connected ? FileAnswer::Kind::kNotYet : FileAnswer::Kind::kFailed};
  }

 private:
  static DBusMessage* to_bus(const char* method) {
    return DBUS(message_new_method_call)(DBUS_SERVICE_DBUS, DBUS_PATH_DBUS, DBUS_INTERFACE_DBUS,
                                         method);
  }
  void watch(const std::string& signals) {
    DBusMessage* const call = to_bus("AddMatch");
    Arguments(call).text("type='signal'," + signals);
    send(call);
  }
  dbus_uint32_t send(DBusMessage* message) {
    dbus_uint32_t serial = 0;
    DBUS(connection_send)(bus_, message, &serial);
    DBUS(message_unref)(message);
    return serial;
  }

  // One slow frame must not make it look as if the dialog had been open.
  bool just_opened() const {
    return polls_ < 2 || std::chrono::steady_clock::now() - opened_ < std::chrono::seconds(1);
  }

  FileAnswer read(DBusMessage* message) {
    if (DBUS(message_get_reply_serial)(message) == call_) {
      const char* path = nullptr;
      if (DBUS(message_get_args)(message, nullptr, DBUS_TYPE_OBJECT_PATH, &path,
                                 DBUS_TYPE_INVALID) == 0)
        return {FileAnswer::Kind::kFailed};
      request_ = path;
      opened_ = std::chrono::steady_clock::now();
      polls_ = 0;
    } else if (DBUS(message_is_signal)(message, DBUS_INTERFACE_DBUS, "NameOwnerChanged") != 0) {
      return {FileAnswer::Kind::kFailed};  // the portal has ended
    } else if (DBUS(message_is_signal)(message, kRequest, "Response") != 0) {
      // The portal sends the response only to the caller, and this connection has made one call.
      if (DBUS(message_get_destination)(message) != nullptr)
        return read_response(message, just_opened());
    }
    return {};
  }

  DBusConnection* bus_;
  dbus_uint32_t call_ = 0;
  std::chrono::steady_clock::time_point opened_;
  std::uint64_t polls_ = 0;  // since `opened_`
  std::string request_;      // the request's path, while the dialog is open
};

}  // namespace

bool may_have_portal() { return !bus_address().empty(); }

std::unique_ptr<Chooser> ask_portal(const FileQuestion& question) {
  const std::string address = bus_address();
  if (address.empty()) return nullptr;
  DBusConnection* const bus = DBUS(connection_open_private)(address.c_str(), nullptr);
  if (bus == nullptr) return nullptr;
  return std::make_unique<PortalChooser>(bus, question);
}

}  // namespace os
