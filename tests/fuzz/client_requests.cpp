#include "actors/http/api/client/client_answers.hpp"
#include "actors/http/api/client/client_body.hpp"
#include "actors/http/api/client/client_credentials.hpp"
#include "actors/http/api/json/json_member.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "tests/fuzz/target.hpp"

#include <algorithm>

// The filter of the client API, for each call of its table. Whatever it lets
// pass, a handler must find the user of the token and the checked channel.

namespace jindou::fuzz {

namespace client_requests_target {
namespace {

using namespace actors::http;

void check_handler_view(const client_call& call, const checked_body& x) {
  json_fields fields{x.body};
  require(fields.good());
  for (const auto& [name, size] : fields.members()) {
    const auto field
      = std::ranges::find(call.fields, name, &client_field::name);
    if (field != call.fields.end())
      require(field->most == 0 || std::cmp_less_equal(size, field->most));
    else if (name.ends_with("uid"))
      require(fields.name(name) == "ann");
    else
      require(call.fixed.find(name) != std::string_view::npos);
  }
  require(call.user_field.empty() || fields.name(call.user_field) == "ann");
  require(x.channel || call.access != client_access::named_channel);
  if (!x.channel)
    return;
  require(!is_command_channel(read_stored_channel(fields).id));
  require(stored_channel(read_stored_channel(fields), "ann", channel_use::read)
          == *x.channel);
}

void run(byte_span input) {
  const auto calls = client_calls();
  const auto [which, rest] = choose(input, static_cast<unsigned>(calls.size()));
  const auto text = as_text(rest);
  if (const auto checked = check_client_body(calls[which], "ann", text))
    check_handler_view(calls[which], *checked);
  else
    require(!compact_json(client_error(checked.error()).body).empty());
  if (const auto who = read_credentials({"Bearer t", text, "1"}))
    require(is_storable(who->uid) && !has_special_characters(who->uid));
  if (const auto who = read_credentials({text, "ann", text.substr(0, 1)}))
    require(!who->token.empty());
  const auto shown = for_client({200, std::string{text}}).body;
  require(shown.size() >= text.size());
  require(for_client({400, std::string{text}}).status >= 400);
}

inputs seeds() {
  constexpr std::string_view bodies[]{
    "{}",
    "Bearer a%C3%A4",
    R"({"channel_id":"ben","channel_type":1,"limit":100,"login_uid":"ann"})",
    R"({"channel_id":"g","channel_type":2,"message_seqs":[1,2]})",
    R"({"CHANNEL_ID":"g____cmd","channel_type":2,"\u0075id":"ben"})",
    R"({"message_id":7,"message_idstr":"7","msg":"busy: x","code":"c"})"};
  inputs res;
  for (unsigned which = 0; which < client_calls().size(); ++which)
    for (const auto body : bodies)
      res.push_back(chosen(which, as_bytes(body)));
  return res;
}

} // namespace
} // namespace client_requests_target

const target client_requests{"client_requests", client_requests_target::run,
                             client_requests_target::seeds};

} // namespace jindou::fuzz
