#include "actors/chat/conversations/api/catch_up/cursor_keys.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Calls that run at the same time all store this key, so a group gets at most
/// one key from each process.
const std::optional<cursor_key>& cursor_key_of_process() {
  static const auto res = cursor_key::random();
  return res;
}

} // namespace

waiting<result<cursor_keys>> need_cursor_keys(http_call& call, data_owner home,
                                              group_positions reached) {
  fetch_named_values query{
    std::string{cursor_key::prefix}, call.group_of(home), {}};
  CO_TRY(stored, co_await call.read_local(std::move(query)));
  cursor_keys res;
  for (const auto& x : stored)
    if (auto key = cursor_key::stored_as(x))
      res.push_back(*std::move(key));
  if (!res.empty())
    co_return res;
  auto key = cursor_key_of_process();
  if (!key)
    co_return errc::unavailable;
  key->unsealed_max = std::move(reached);
  const auto done = co_await call.apply(home, key->put());
  call.renew_deadline();
  // A full disk must not stop reads.
  if (!done && !call.options.node.lacks().empty())
    co_return res;
  CO_TRY(done);
  res.push_back(*std::move(key));
  co_return res;
}

std::optional<given_cursor> given_cursor::parse(std::string_view text) {
  if (auto x = sealed_cursor::parse(text))
    return given_cursor{x->head, std::move(x)};
  if (auto x = sync_cursor::parse(text))
    return given_cursor{*std::move(x)};
  return std::nullopt;
}

std::optional<sync_cursor> given_cursor::open(const cursor_keys& keys) const {
  if (!sealed && keys.empty())
    return visible;
  for (const auto& key : keys) {
    if (!sealed
        && visible.check(visible, key.unsealed_max) == reset_reason::none)
      return visible;
    if (sealed && sealed->key == key.id)
      return sealed->open(key);
  }
  return std::nullopt;
}

std::optional<std::string> cursor_text(const sync_cursor& x,
                                       const cursor_keys& keys) {
  return keys.empty() ? x.text() : sealed_cursor::text_of(x, keys.front());
}

} // namespace jindou::actors::http
