#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/chat/threads/card_state.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Reads what the replicas have decided about the presses on a card.
namespace jindou::actors {

/// A press, as its sender claims it.
struct press_query {
  channel_key channel;
  message_id card_id = 0;
  std::string uid = {};
  /// The `choice_digest` of the button.
  std::uint64_t choice = 0;
  /// 0 stands for the user's first press of that button.
  message_seq press = 0;
  /// The value of `is_since_join`. It judges the presses from before level 8.
  bool since_join = false;
};

struct checked_press {
  /// What held when the press was stored.
  press_verdict verdict = press_verdict::no_card;
  /// True if it is a choice now. It is false for a valid press if an edit has
  /// closed or changed the card since, or if the user is erased.
  bool counts = false;
  /// The first press of anybody, or 0. For a press that does not count, it is
  /// the first one at that time.
  message_seq first = 0;
  /// The first press of the user that counts, or 0.
  message_seq user_first = 0;
  /// True if the card's text can differ from the one that the user saw.
  bool text_changed = false;
  /// It is empty with `no_card`.
  stored_message card = {};
};

/// Returns nothing if the named message exists and has never been a card.
/// Errors: `errc::unavailable` if the card changes during each attempt.
waiting<result<std::optional<checked_press>>> check_press(node_call& call,
                                                          press_query x);

/// The same for a stored message. Returns nothing if it claims no press.
waiting<result<std::optional<checked_press>>>
check_stored_press(node_call& call, const channel_key& channel,
                   const stored_message& x, bool since_join);

/// Returns the verdict on a message that this node has applied. It is `no_card`
/// if there is none.
waiting<result<press_verdict>> read_local_verdict(node_call& call,
                                                  const channel_key& channel,
                                                  const stored_message& x);

/// Returns "first", "late" or "invalid".
std::string_view result_name(press_verdict x);

/// Returns a sentence for support.
std::string_view cause_text(press_verdict x);

} // namespace jindou::actors
