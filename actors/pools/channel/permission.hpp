#pragma once

#include "messages/basics/errc.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/rejection_cause.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace jindou {
struct option_values;
} // namespace jindou

/// Who may send what where: the rules of WuKongIM v2 in their order, and
/// one that v2 lacks: no type of channel leads past the lists of a person.
/// Pure: facts in, verdict out.
namespace jindou::actors::permission {

/// Rules about the channel alone, once per batch. `flags` are
/// `command::channel_flags`; a missing record is no fault.
errc of_channel(std::uint8_t type, std::uint32_t flags);

/// Rules about the sender alone. `flags` are those of the channel (uid,
/// person).
ruling of_user(std::uint32_t flags);

/// Adds the cause to a result of `of_channel` or `of_group`.
ruling by_channel(errc verdict, bool has_roles);

/// The result for a member without a role in a read-only group.
constexpr ruling in_read_only_group{errc::not_allowed,
                                    rejection_cause::read_only};

/// The result for an observer.
constexpr ruling for_observer{errc::not_allowed, rejection_cause::observer};

/// What is known of a sender before any list is read.
struct sender {
  std::string_view uid;
  /// The messages came over HTTP.
  bool system_device = false;
  /// Stands on the list of system accounts.
  bool system_account = false;
};

/// True if a frozen group rejects the sender, who has passed its lists. Unlike
/// them, this stops a system account too: a replica knows only whether a
/// message came over HTTP.
bool is_frozen_for(const sender& who, std::uint32_t flags);

/// Who gets the messages of this sender because his uid stands in the id of the
/// channel: his own lists decide. Empty if there is nobody to ask. `id` is the
/// stored id, with or without the command suffix.
std::string_view person_to_ask(const sender& who, std::uint8_t type,
                               std::string_view id);

/// Whether the subscribers and lists of the channel decide, too.
bool asks_channel(const sender& who, std::uint8_t type, std::string_view id);

/// True if only a subscriber or an observer may learn more than
/// `errc::not_subscribed`. With tenants, a ban, a disbanding or a deny list
/// must not reveal that the channel of another customer exists.
bool is_hidden_from_outsiders(const option_values& options, const sender& who,
                              const channel_key& channel);

/// What counts besides the lists of the person that was asked.
struct person_facts {
  std::uint8_t type = 0;
  /// Nobody needs to stand on an allow list.
  bool allow_list_off = true;
  /// The sender is a subscriber of the channel.
  bool subscribed = false;
};

/// The verdict of that person.
errc of_person(const person_view& lists, const person_facts& facts);

/// The two users of a call of `of_person`.
struct contact {
  std::string_view sender;
  std::string_view person;
};

/// Like `of_person`, with the tenants of the two users and with the cause.
ruling of_contact(const option_values& options, const contact& users,
                  person_view lists, const person_facts& facts);

/// What the lists of a channel say of one sender.
struct group_facts {
  bool denied = false;
  bool subscribed = false;
  bool allow_list_empty = true;
  bool allowed = false;
};

/// The verdict of the channel's lists.
errc of_group(const group_facts& facts);

/// What is known of a uid whose session wants to subscribe.
struct listener {
  /// It gets the messages of the channel anyway.
  bool receiver = false;
  bool denied = false;
  /// Stands on the allow list, or there is none.
  bool allowed = true;
};

/// Whether a session may subscribe: to a data channel that is neither banned
/// nor disbanded everybody whom its lists do not keep out; to others who
/// receives them anyway.
errc of_listener(std::uint8_t type, std::uint32_t flags, const listener& who);

} // namespace jindou::actors::permission
