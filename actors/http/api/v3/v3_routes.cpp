#include "actors/http/api/v3/v3_routes.hpp"

#include "actors/http/api/v3/history/history_routes.hpp"

#include <vector>

namespace jindou::actors::http {

std::span<const route> v3_routes() {
  static const auto all = [] {
    std::vector<route> rows;
    for (const auto some : std::vector<std::span<const route>>{
           // One list per line, sorted by name.
           binding_routes(),
           chat_list_routes(),
           history_batch_routes(),
           send_ban_routes(),
         })
      rows.insert(rows.end(), some.begin(), some.end());
    return rows;
  }();
  return all;
}

} // namespace jindou::actors::http
