#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/try.hpp"
#include "messages/limits.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

// The endpoints that list the stored groups and users by a prefix of their id.

namespace jindou::actors::http {

namespace {

constexpr std::size_t listed_ids_max = 1'000;

/// The applier checks this many ids in a few milliseconds.
constexpr std::size_t ids_per_query = 100;

/// Erased ids keep their names, so a page can end before it is full.
constexpr int id_queries_max = 30;

struct id_list_request {
  /// The type, and the prefix.
  channel_key of;
  std::string after;
  std::size_t limit = 0;
};

struct id_page {
  std::vector<std::string> ids;
  std::optional<std::string> next;
};

template <std::uint8_t Type>
id_list_request parse_id_list(json_fields& x) {
  // `next` can be the name of a chat or of a command channel.
  id_list_request res{{Type, x.name("prefix")},
                      x.text("after", 4 * limits::name_bytes_max)};
  const auto limit = x.number("limit", 0, listed_ids_max);
  res.limit = limit == 0 ? ids_per_query : static_cast<std::size_t>(limit);
  return res;
}

waiting<result<id_page>> read_id_page(http_call& call, id_list_request x) {
  id_page res{{}, std::move(x.after)};
  for (int n = 0; n < id_queries_max && res.next && res.ids.size() <= x.limit;
       ++n) {
    browse query{.what = browse::subject::ids,
                 .key = x.of,
                 .after = {0, {x.of.type, *res.next}},
                 .limit = ids_per_query + 1};
    call.renew_deadline();
    CO_TRY(found, co_await call.read(std::move(query)));
    for (auto& id : found.ids)
      if (x.of.type != channel_type::person || id != well_known::system_uid)
        res.ids.push_back(std::move(id));
    res.next.reset();
    if (found.next)
      res.next = found.next->key.id;
  }
  if (res.ids.size() > x.limit) {
    res.ids.resize(x.limit);
    res.next = res.ids.back();
  }
  co_return res;
}

std::string id_page_json(std::string_view name, const id_page& x) {
  json_object res;
  res.array(name, x.ids, json_text).number("more", x.next ? 1 : 0);
  if (x.next)
    res.text("next", *x.next);
  return res.end();
}

std::string group_ids_json(const id_page& x) {
  return id_page_json("channel_ids", x);
}

std::string user_ids_json(const id_page& x) {
  return id_page_json("uids", x);
}

} // namespace

std::span<const route> id_list_routes() {
  static constexpr route rows[]{
    route::read(
      "/channel/list",
      steps<parse_id_list<channel_type::group>, read_id_page, group_ids_json>)
      .coded(),
    route::read(
      "/user/list",
      steps<parse_id_list<channel_type::person>, read_id_page, user_ids_json>)
      .coded(),
  };
  return rows;
}

} // namespace jindou::actors::http
