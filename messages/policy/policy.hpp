#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/rejection_cause.hpp"
#include "messages/chat/groups/social_rules.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <string_view>

namespace jindou {
struct option_values;
} // namespace jindou

/// Decides who may do what in a chat: for SEND and SUB, for each call of a
/// user, for `rights`, and for the table of the manual. Pure.
namespace jindou::policy {

/// What a user wants to do.
enum class action : std::uint8_t {
  /// It names no chat, or applies `may_read` to each chat itself.
  own_data,
  /// It names a chat that the user need not be able to read, such as a report.
  own_chat_data,
  /// Like `read`, but the chat is optional.
  search,
  /// Like `read`, but the watchers and guests of a public group may do it too.
  watch,
  /// It includes changes that only the user sees. For a member, the actions up
  /// to this one need no rule other than `may_read`. Calls apply only that
  /// function, so edit it to restrict `read` or `search`.
  read,
  /// A SUB frame.
  listen,
  /// To get unread counts, push notifications and sounds. Its rule is in
  /// `attention.cpp`, because the store applies it too.
  get_alerts,
  send,
  /// Its own rule is `may_mention_all`, which a SEND and an edit call directly.
  mention_all,
  edit,
  react,
  upload,
  /// To store the bytes of a file that another user has forwarded to the chat.
  finish_upload,
  recall,
  stop_stream,
  pin,
  unpin,
  create_group,
  join,
  list_observers,
  /// To remove the messages and reactions of others. This action and the
  /// following ones manage a group.
  recall_any,
  silence,
  set_read_only,
  set_open,
  add_members,
  remove_members,
  change_profile,
  set_roles,
  leave,
  disband,
};

/// The parts of `chat_facts` that each cost a read. They are bits.
namespace fact {
/// `user_flags`.
constexpr unsigned bans = 1;
/// `member`, without its role. A SEND has only the flags, the lists and
/// `has_roles`, because the channel actor caches no more.
constexpr unsigned member = 2;
/// `member.role`.
constexpr unsigned role = 4;
/// `peer`.
constexpr unsigned peer = 8;
/// `is_system` and `peer_is_system`. Without this bit, they are a guess.
constexpr unsigned accounts = 16;
} // namespace fact

/// Who makes the request.
enum class origin : std::uint8_t {
  user,
  /// The back end acts for the user, and has only the user's rights.
  back_end_for_user,
  /// The back end sends a message. No list applies to it.
  back_end,
};

/// What is known about one user and one chat.
struct chat_facts {
  /// The `fact`s that have been read.
  unsigned known = 0;
  member_facts member = {};
  /// The `command::channel_flags` of the channel (uid, person).
  std::uint32_t user_flags = 0;
  /// What the lists of `peer_of` say about the user.
  person_view peer = {};
  /// No list applies to a system account, and every user may write to one.
  bool is_system = false;
  bool peer_is_system = false;
  origin from = origin::user;
  /// The decision is only shown. It then does not reveal that the peer has
  /// blocked the user, and makes no exception for a retry.
  bool is_preview = false;
};

/// It allows the action if it has no error and needs nothing.
struct decision {
  ruling why = {};
  /// The `fact`s that the caller must read before it asks again.
  unsigned needs = 0;
  /// True if `client-api.groups-on` is the cause of the error.
  bool groups_are_off = false;
};

/// Decides whether `uid` may do `what` in a chat, which has its stored id. It
/// asks for a fact only if the decision depends on it. A route checks `read`
/// first, so the other actions assume it.
/// Errors: `unavailable` while the decision needs a fact.
decision decide(action what, const channel_key& chat, std::string_view uid,
                const chat_facts& facts, const option_values& options);

/// The first rule of each action that writes or manages. The user actor applies
/// it to a SEND, before the message reaches a chat.
ruling of_bans(std::uint32_t user_flags);

/// True if a user who only watches a public group can have this right.
bool admits_watchers(action what);

/// True if the action has the rules and the errors of a SEND.
bool is_writing(action what, const channel_key& chat);

/// True if it has the rules and the errors of `social_rules.hpp`.
bool is_managing(action what, const channel_key& chat);

/// Returns the user who gets the messages of `uid` because the id of the chat
/// names that user, or "". The lists of that user decide too.
std::string_view peer_of(const channel_key& chat, std::string_view uid);

} // namespace jindou::policy
