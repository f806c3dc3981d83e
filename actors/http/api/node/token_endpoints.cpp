#include "actors/basics/control_state/named_tokens.hpp"
#include "actors/chat/history/api/outgoing.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <utility>

// The endpoints that manage named manager tokens.

namespace jindou::actors::http {

namespace {

constexpr std::size_t named_tokens_max = 100;

std::string parse_token_name(json_fields& x) {
  constexpr auto letters = "abcdefghijklmnopqrstuvwxyz"
                           "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
  auto name = x.text("name", 64);
  x.refuse_if(name.empty()
                || name.find_first_not_of(letters) != std::string::npos,
              "name must consist of letters, digits, '.', '_' and '-'");
  x.refuse_if(name == named_tokens::of_file,
              "the token called file is changed by replacing its file, or "
              "the option http.manager-token");
  return name;
}

/// Returns the names of all tokens. The caller must use the node's own
/// manager token. Otherwise an attacker with a stolen named token
/// could create another one, and keep access after the stolen one is removed.
waiting<result<std::vector<std::string>, api_error>>
token_names(http_call& call, std::monostate) {
  if (call.caller.manager().token_name != named_tokens::of_file)
    co_return invalid_request(
      "tokens are managed with that of "
      "http.manager-token or http.manager-token-file only");
  CO_TRY(co_await call.catch_up(data_owner::cluster()));
  co_return call.options.tokens->names();
}

waiting<result<void>> put_token(http_call& call, const std::string& name,
                                const std::string& token) {
  return put_control(call, named_tokens::change(name, token));
}

/// Disconnects all sessions of the manager uid. A session does not record which
/// token it used, so all of them must log in again.
void end_manager_sessions(const http_options& of) {
  of.node.online.kick(
    {.uid = of.config->http.manager_uid, .why = wire::reason::unknown},
    make_reply<void>([](result<void>) {}));
}

waiting<result<void, api_error>>
change_token(http_call& call, const std::string& name, std::string token) {
  call.order
    = (token.empty() ? "remove manager token " : "set manager token ") + name;
  CO_TRY(names, co_await token_names(call, {}));
  auto known = std::ranges::binary_search(names, name);
  auto adds = !token.empty() && !known;
  if (adds && names.size() >= named_tokens_max)
    co_return invalid_request("there are 100 tokens already");
  // Removing an unknown name is either a typo or the retry of a removal that
  // may not be visible on all nodes yet. Wait for that before returning the
  // error.
  auto absent = token.empty() && !known;
  call.note_change(data_owner::cluster());
  auto work = absent ? call.wait_until_visible() : put_token(call, name, token);
  CO_TRY(co_await std::move(work));
  if (!adds)
    end_manager_sessions(call.options);
  if (absent)
    co_return invalid_request("no token has that name; GET /tokens lists them");
  co_return result<void, api_error>{};
}

json_response make_token(http_call& call, const std::string& name) {
  auto token = random_number_text(); // The token has 128 random bits.
  if (token.empty())
    co_return invalid_request("there is no randomness");
  CO_TRY(co_await change_token(call, name, token));
  co_return json_object{}.text("name", name).text("token", token).end();
}

auto remove_token(http_call& call, const std::string& name) {
  return change_token(call, name, {});
}

std::string token_names_json(const std::vector<std::string>& all) {
  return json_array(all, json_text);
}

} // namespace

std::span<const route> token_routes() {
  static constexpr route rows[]{
    route::write("/tokens/set", steps<parse_token_name, make_token, ok_with>)
      .also_during_move(),
    route::write("/tokens/remove",
                 steps<parse_token_name, remove_token, ok_json>)
      .also_during_move(),
    route::get("/tokens", steps<parse_nothing, token_names, token_names_json>),
  };
  return rows;
}

} // namespace jindou::actors::http
