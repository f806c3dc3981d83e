#include "actors/chat/history/api/history_page.hpp"
#include "actors/chat/history/api/wanted_messages.hpp"
#include "actors/http/api/node/connection_list.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/server/query.hpp"
#include "messages/limits.hpp"
#include "tests/fuzz/target.hpp"

// The target of a request: path, query, and what GET endpoints read of it.

namespace jindou::fuzz {

namespace http_query_target {
namespace {

using namespace actors::http;

void check_key(const result<channel_key, api_error>& x) {
  if (!x)
    return require(!x.error().text.empty());
  require(x->id.find('\0') == std::string::npos);
  require(x->id.size() <= 3 * limits::name_bytes_max);
}

void run(byte_span input) {
  auto parts = split_target(as_text(input));
  require(parts.path.size() + parts.query.size() <= input.size());
  require(parts.path.find_first_of("?#") == std::string_view::npos);
  for (auto name : {"channel_id", "uid", ""})
    if (auto value = query_value(parts.query, name))
      require(value->size() <= parts.query.size());
  check_key(parse_channel_query(parts.query));
  check_key(parse_max_seq(parts.query));
  if (auto x = parse_wanted_number(parts.query))
    check_key(x->channel);
  require(parse_connections(parts.query, "limit").limit > 0);
  if (matches_path("/channel/{x}", parts.path))
    require(path_value(parts.path, 1).find_first_of("/&") == std::string::npos);
}

inputs seeds() {
  return {bytes_of("/route?uid=u1&intranet=1"),
          bytes_of("/channel/whitelist?channel_id=g%201+&channel_type=2"),
          bytes_of("/channel/max_message_seq?channel_id=a%40b&channel_type=1"
                   "&login_uid=%e4%b8%ad#x"),
          bytes_of("/x?channel_id=%&channel_type=256"),
          bytes_of("/x?channel_id=%00&channel_type=01"),
          bytes_of("/x?=&&=&a=b=c"),
          bytes_of("http://here:5001/route?uid=u1"),
          bytes_of("HTTPS://here?a=/b")};
}

} // namespace
} // namespace http_query_target

const target http_query{"http_query", http_query_target::run,
                        http_query_target::seeds};

} // namespace jindou::fuzz
