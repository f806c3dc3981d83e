#include "actors/http/api/routes.hpp"
#include "actors/http/api/social/social_actions.hpp"
#include "actors/node_api/social_reads.hpp"

#include <utility>

// Changes a user's settings for a chat.

namespace jindou::actors::http {

namespace {

command::any copy_of_mute(const command::settings_put& x, bool muted) {
  if (muted)
    return keyed::put_row(keyed::muted_row{x.channel, x.uid});
  return keyed::drop_rows<keyed::muted_row>(x.channel, x.uid);
}

/// Copies the setting `mute` to the channel's Raft group. Another device can
/// change it meanwhile, so the copy is repeated until it matches the setting.
json_response copy_mute(http_call& call, const command::settings_put& x) {
  // Each further round needs another simultaneous change.
  constexpr int rounds_max = 4;
  const std::vector channels{x.channel};
  auto muted = *x.mute;
  for (int round = 0; round < rounds_max; ++round) {
    auto done = co_await propose_change(call, data_owner::channel(x.channel),
                                        copy_of_mute(x, muted));
    if (!done)
      co_return done;
    auto later = call.next_call();
    auto now = co_await read_settings(later, x.uid, channels);
    if (!now)
      co_return social_failure(call, now.error());
    const auto wanted = (*now)[x.channel].mute;
    if (std::exchange(muted, wanted) == wanted)
      co_return done;
  }
  co_return social_failure(call, errc::busy);
}

} // namespace

json_response put_settings(http_call& call, command::settings_put x) {
  auto done = co_await propose_change(
    call, data_owner::user(x.uid), x,
    "a user has settings for at most 2000 chats. Clear those of another chat");
  if (!done || !x.mute)
    co_return done;
  co_return co_await copy_mute(call, x);
}

} // namespace jindou::actors::http
