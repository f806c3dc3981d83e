#include "actors/chat/users/api/export_json.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/limits.hpp"

#include <utility>

// The endpoint that returns what is stored of a user.

namespace jindou::actors::http {

namespace {

constexpr std::int64_t exported_records_max = 5'000;

/// A cursor has two digits for each byte of a stored channel id, which can
/// consist of two names.
constexpr std::size_t export_cursor_bytes_max = 5 * limits::name_bytes_max;

export_request parse_export(json_fields& x) {
  export_request res{parse_uid(x)};
  if (auto text = x.text("cursor", export_cursor_bytes_max); !text.empty()) {
    auto cursor = parse_export_cursor(text);
    x.refuse_if(!cursor, "cursor must come from the previous response");
    res.from = std::move(cursor).value_or(export_cursor{});
  }
  const auto limit = x.number("limit", 0, exported_records_max);
  res.records_max
    = static_cast<std::size_t>(limit == 0 ? exported_records_max : limit);
  return res;
}

waiting<result<http_answer>> export_user(http_call& call,
                                         export_request request) {
  const auto uid = request.uid;
  call.order = "export a page of the user with the hash " + erasure_key(uid);
  CO_TRY(page, co_await call.read(std::move(request)));
  // Some generators of API clients know no type for JSON lines.
  const auto as_text = call.request.accept.starts_with("text/plain");
  co_return http_answer{200, export_lines(uid, page),
                        as_text ? "text/plain; charset=utf-8"
                                : "application/x-ndjson"};
}

} // namespace

std::span<const route> export_routes() {
  static constexpr route rows[]{
    route::read("/user/export", steps<parse_export, export_user>),
  };
  return rows;
}

} // namespace jindou::actors::http
