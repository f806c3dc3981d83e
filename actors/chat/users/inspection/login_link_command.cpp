#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/users/erasure.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/stored/stored_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/sessions/jwt/own_claims.hpp"
#include "actors/sessions/jwt/verifier.hpp"
#include "actors/sessions/rules/device_policy.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/limits.hpp"
#include "messages/text/percent_encoding.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>

// The command `login-link`. Its token is only in the response, and never in a
// note or an error, which scripts pass on to logs.

namespace jindou::actors::inspection {

namespace {

/// Returns why no link of this node could work, or "".
std::string_view why_no_login_links(const node_parts& of) {
  if (of.config->node.public_url.empty())
    return "a link needs the option node.public-url, such as "
           "--node.public-url=https://chat.example.com";
  if (!of.config->demo.on)
    return "the chat page is off, because demo.on is false";
  if (of.config->client_api.addr.empty())
    return "the chat page needs the client API, but client-api.addr is empty";
  if (!of.jwt || of.jwt->keys(true).empty())
    return "this node has no secret with which it could sign a token. Set "
           "jwt.secret-file, which also works beside a key set.";
  if (of.receives_move())
    return "this node only receives a move from WuKongIM v2";
  return {};
}

table login_link_rejected(jwt::rejection why) {
  if (why == jwt::rejection::invalid_uid)
    return ended(outcome::usage,
                 fmt::format("a uid has 1 to {} bytes of UTF-8, has no @, #, & "
                             "or control character, and does not end in "
                             "____cmd",
                             limits::name_bytes_max));
  if (why == jwt::rejection::revoked)
    return ended(outcome::failed,
                 "the time of this user's last logout is in the future. "
                 "Correct the clocks, and run `revocations lift`.");
  return ended(outcome::failed,
               "the link would not work: " + std::string{jwt::advice_for(why)});
}

/// Checks the token as a login does, so that the rules exist only once.
waiting<jwt::verdict> verify_link_token(shell_call& call, std::string token) {
  if (auto known = call.of.jwt->recall(token, {}))
    co_return *std::move(known);
  const auto replies = call.expect<jwt::verdict>();
  call.of.jwt->verify(std::move(token), {}, replies.reply());
  auto res = co_await replies.one();
  co_return res ? *std::move(res) : jwt::rejection::busy;
}

/// Errors: the response, if the stored data forbids the login.
waiting<result<user_view, table>> read_link_user(shell_call& call,
                                                 jwt::claims_ptr claims) {
  fetch_user query;
  query.uid = claims->uid;
  query.with_revocation = true;
  CO_TRY_READ(view, co_await call.read(std::move(query)));
  CO_TRY_READ(erasure, co_await read_erasure_job(call, claims->uid));
  if (call.stale())
    co_return failed_read(errc::unavailable);
  if (const auto wrong = jwt::check_user(*claims, view))
    co_return login_link_rejected(*wrong);
  if (erasure && erasure->is_hiding())
    co_return ended(outcome::failed, "this user is being erased");
  co_return std::move(view);
}

/// Returns a name for a user who has none, and "" for any other. It differs
/// from the uid, because the lines of a group show no uid.
waiting<result<std::string>> read_missing_name(shell_call& call,
                                               std::string uid) {
  std::vector<channel_key> user(1);
  user[0] = {channel_type::person, uid};
  CO_TRY(profiles, co_await read_profiles(call, std::move(user)));
  if (!profiles.front().name.empty())
    co_return std::string{};
  if (uid.empty() || uid[0] < 'a' || uid[0] > 'z')
    co_return "User " + uid;
  uid[0] = static_cast<char>(uid[0] - 'a' + 'A');
  co_return uid;
}

/// The link is a row, so that it has a line of its own.
table login_link_table(const option_values& config, const jwt::claims& claims,
                       const std::string& token, bool is_new) {
  table res;
  res.facts
    = {{"uid", claims.uid},
       {"new_user", yes_or_no(is_new)},
       {"expires", std::to_string(claims.expires_s * 1'000), kind::time}};
  res.columns = {{"link"}};
  res.rows = {{config.node.public_url + "/demo/#user="
               + percent_encoded(claims.uid) + "&token=" + token}};
  if (is_new && config.client_api.closed_on)
    res.notes.emplace_back("With client-api.closed-on, a new user has no chats "
                           "until your back end adds some.");
  return res;
}

waiting<table> run_login_link(shell_call& call) {
  const auto& config = *call.of.config;
  // Anyone with the link can read all messages of the user.
  if (!config.inspection.payloads_on)
    co_return ended(outcome::refused, "a link would show the user's messages, "
                                      "but inspection.payloads-on is false");
  if (const auto why = why_no_login_links(call.of); !why.empty())
    co_return ended(outcome::failed, std::string{why});
  const std::string uid{read_uid(call.asked.arguments[0])};
  if (uid.size() > limits::name_bytes_max || is_command_channel(uid))
    co_return login_link_rejected(jwt::rejection::invalid_uid);
  if (config.auth.visitors_on
      && device_policy::is_visitor(uid, config.auth.visitors_suffix))
    co_return ended(outcome::failed, "a uid that ends in auth.visitors-suffix "
                                     "is reserved for visitors");
  CO_TRY_READ(name, co_await read_missing_name(call, uid));
  const auto& signer = *call.of.jwt;
  const auto token = signer.sign(
    jwt::own_claims(config.jwt, uid, signer.now_ms() / 1'000, name));
  const auto claims = co_await verify_link_token(call, token);
  if (!claims)
    co_return login_link_rejected(claims.error());
  CO_TRY(user, co_await read_link_user(call, *claims));
  co_return login_link_table(*call.of.config, **claims, token, user.never_seen);
}

} // namespace

void add_login_link_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "login-link";
  x.needs = role::operate;
  x.usage = "UID";
  x.sentence = "Print a link that opens the chat page as a user for an hour";
  x.example = "login-link alice";
  x.arguments_min = 1;
  x.arguments_max = 1;
  x.run = as_call(of, run_login_link);
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
