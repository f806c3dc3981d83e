#include "actors/http/api/client/client_credentials.hpp"
#include "actors/http/api/guards/user_rule.hpp"
#include "actors/http/api/json/json_member.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "tests/fuzz/target.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

// The check of a user's request, for each kind of rule. Whatever it lets pass,
// a parser must find the user of the token and the checked channel.

namespace jindou::fuzz {

namespace client_requests_target {
namespace {

using namespace actors::http;

constexpr user_field page_fields[]{{"channel_id"},
                                   {"channel_type"},
                                   {"limit", 100},
                                   {"message_seqs", 100},
                                   {"from_uid"}};

constexpr user_rule rules[]{{policy::action::own_data, {}},
                            {policy::action::read, channel_fields},
                            {policy::action::read, page_fields},
                            {policy::action::search, page_fields}};

void check_parser_view(const user_rule& rule, checked_body x) {
  auto& fields = x.fields;
  require(fields.good());
  for (const auto& [name, size] : fields.members()) {
    const auto field = std::ranges::find(rule.fields, name, &user_field::name);
    if (field != rule.fields.end())
      require(field->most == 0 || std::cmp_less_equal(size, field->most));
    else
      require(name.ends_with("uid") && fields.name(name) == "ann");
  }
  require(fields.user("uid") == "ann" && fields.user("login_uid") == "ann");
  require(x.channel || rule.action != policy::action::read);
  if (!x.channel)
    return;
  require(!is_command_channel(read_stored_channel(fields).id));
  require(stored_channel(read_stored_channel(fields), "ann", channel_use::read)
          == *x.channel);
}

void run(byte_span input) {
  const auto [which, rest] = choose(input, std::size(rules));
  const auto text = as_text(rest);
  if (const auto checked = check_user_body(rules[which], "ann", text))
    check_parser_view(rules[which], *checked);
  else
    require(!compact_json(response_for_user(checked.error()).body).empty());
  if (const auto who = read_credentials({"Bearer t", text, "1"}))
    require(is_storable(who->uid) && !has_special_characters(who->uid));
  if (const auto who = read_credentials({text, "ann", text.substr(0, 1)}))
    require(!who->token.empty());
}

inputs seeds() {
  constexpr std::string_view bodies[]{
    "{}", "Bearer a%C3%A4",
    R"({"channel_id":"ben","channel_type":1,"limit":100,"login_uid":"ann"})",
    R"({"channel_id":"g","channel_type":2,"message_seqs":[1,2]})",
    R"({"CHANNEL_ID":"g____cmd","channel_type":2,"\u0075id":"ben"})"};
  inputs res;
  for (unsigned which = 0; which < std::size(rules); ++which)
    for (const auto body : bodies)
      res.push_back(chosen(which, as_bytes(body)));
  return res;
}

} // namespace
} // namespace client_requests_target

const target client_requests{"client_requests", client_requests_target::run,
                             client_requests_target::seeds};

} // namespace jindou::fuzz
