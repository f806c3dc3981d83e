#include "actors/chat/history/api/wanted_messages.hpp"

#include "actors/chat/history/api/history_page.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/server/query.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/limits.hpp"

namespace jindou::actors::http {

namespace {

/// The maximum number of `client_msg_nos` in one request. The search compares
/// only 16-bit hashes, so for each number it needlessly reads one in 65,536
/// messages of the channel.
constexpr std::size_t wanted_numbers_max = 1'000;

/// Keeps the positive numbers. Other values cannot identify a message.
std::vector<std::uint64_t>
positive_numbers(const std::vector<std::int64_t>& all) {
  std::vector<std::uint64_t> out;
  for (auto n : all)
    if (n > 0)
      out.push_back(static_cast<std::uint64_t>(n));
  return out;
}

void read_shown_form(json_fields& x, wanted_messages& to) {
  to.with_deleted = x.flag("include_deleted");
  to.login_uid = x.user("login_uid");
  to.peer_channel_id = x.optional_flag("peer_channel_id");
}

wanted_messages wanted_in(channel_key channel, std::string_view query) {
  wanted_messages out;
  out.channel = std::move(channel);
  out.login_uid = query_value(query, "login_uid").value_or("");
  out.peer_channel_id = query_flag(query, "peer_channel_id");
  return out;
}

} // namespace

void read_wanted_lists(json_fields& x, wanted_messages& to) {
  to.seqs = positive_numbers(x.numbers("message_seqs", INT64_MIN, INT64_MAX));
  to.ids = positive_numbers(x.ids("message_ids"));
  to.client_msg_nos = x.names("client_msg_nos");
}

wanted_messages parse_wanted_messages(json_fields& x) {
  wanted_messages out;
  auto uid = x.user("login_uid");
  out.channel = stored_channel(read_stored_channel(x), uid, channel_use::read);
  read_wanted_lists(x, out);
  read_shown_form(x, out);
  out.brief = read_reactions_form(x, uid);
  x.refuse_if(out.seqs.size() + out.ids.size() > limits::history_rows_max,
              "one call takes at most 10000 message_seqs and message_ids");
  x.refuse_if(out.client_msg_nos.size() > wanted_numbers_max,
              "one call takes at most 1000 client_msg_nos");
  return out;
}

wanted_messages parse_wanted_message(json_fields& x) {
  wanted_messages out;
  auto named = read_stored_channel(x);
  x.refuse_if(named.type == 0, "channel_type must not be 0");
  auto of_peer
    = named.type == channel_type::person && !split_channel_id(named.id);
  auto uid = of_peer ? needed_user(x, "login_uid") : x.user("login_uid");
  out.channel = stored_channel(std::move(named), uid, channel_use::read);
  read_shown_form(x, out);
  auto id = x.id("message_id");
  auto number = x.name("client_msg_no");
  x.refuse_if(id == 0 && is_blank(number),
              "message_id or client_msg_no must be given");
  if (id != 0)
    out.ids.push_back(static_cast<message_id>(id));
  else
    out.client_msg_nos.push_back(std::move(number));
  return out;
}

result<wanted_messages, api_error> parse_wanted_number(std::string_view query) {
  TRY(key, parse_channel_query(query));
  if (key.type == 0)
    return invalid_request("channel_type must not be 0");
  auto number = query_value(query, "client_msg_no").value_or("");
  if (is_blank(number))
    return invalid_request("client_msg_no must not be empty");
  auto out = wanted_in(std::move(key), query);
  // As in v2, this call knows a one-to-one chat only by its stored id.
  if (split_channel_id(out.channel.id))
    out.channel = stored_channel(out.channel, out.login_uid, channel_use::read);
  out.client_msg_nos.push_back(std::move(number));
  return out;
}

result<wanted_messages, api_error> parse_wanted_last(std::string_view query) {
  TRY(key, parse_max_seq(query));
  return wanted_in(std::move(key), query);
}

} // namespace jindou::actors::http
