#include <map>
#include <string_view>

#include "app/addons/room/network/microhttpd_functions.h"

namespace network {

void* microhttpd_function(const char* name) {
#define ROW(function) \
  { #function, reinterpret_cast < void*>(&(function)) }
  static const std::map<std::string_view, void*> kAll = {ROW(MHD_add_response_header),
                                                         ROW(MHD_create_response_from_buffer),
                                                         ROW(MHD_destroy_response),
                                                         ROW(MHD_get_connection_info),
                                                         ROW(MHD_lookup_connection_value),
                                                         ROW(MHD_queue_response),
                                                         ROW(MHD_resume_connection),
                                                         ROW(MHD_start_daemon),
                                                         ROW(MHD_stop_daemon),
                                                         ROW(MHD_suspend_connection)};
#undef ROW
  return kAll.at(name);
}

}  // namespace network
