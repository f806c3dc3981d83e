#include "messages/policy/policy.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/dialects.hpp"
#include "messages/policy/attention.hpp"
#include "messages/policy/audience.hpp"
#include "messages/policy/closed_chat.hpp"
#include "messages/policy/guests.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/policy/send_rights.hpp"
#include "messages/policy/tenants.hpp"

// The first rule that objects gives the error, so the order of the rules is a
// part of the released behaviour.

namespace jindou::policy {

namespace {

namespace flag = command::channel_flags;
using keyed::member_role;

constexpr decision granted{};
constexpr decision only_observes{
  {errc::not_allowed, rejection_cause::observer}};
constexpr ruling is_barred{errc::denied, rejection_cause::barred};
constexpr decision groups_off{.why = {errc::not_allowed},
                              .groups_are_off = true};

/// It has an error, so that a caller who ignores `needs` allows nothing.
decision need(unsigned facts) {
  return {{errc::unavailable}, facts};
}

/// Adds the cause to an error of a rule about the chat.
decision by_chat(errc e) {
  return {{e, e == errc::banned ? rejection_cause::channel_banned
                                : rejection_cause::none}};
}

/// The arguments of one decision, and the rules.
struct rules {
  action what;
  const channel_key& chat;
  std::string_view uid;
  const chat_facts& facts;
  const option_values& options;
  const member_facts& member = facts.member;

  decision result() const {
    const auto res = of_action();
    const auto changes_message = what == action::edit || what == action::recall
                                 || what == action::recall_any;
    return res.why == errc::none && changes_message
               && member.has_final_messages()
             ? decision{{errc::final_messages}}
             : res;
  }

  decision of_action() const {
    if (what < action::search)
      return granted;
    if (what == action::create_group)
      return is_turned_off({}) ? groups_off : granted;
    if (is_writing(what, chat))
      return of_writing();
    if ((what == action::recall || what == action::stop_stream)
        && chat.type != channel_type::group)
      return granted;
    if (lacks(fact::member))
      return need(fact::member);
    return is_managing(what, chat) ? of_managing() : of_other_action();
  }

  // -- writing ----------------------------------------------------------------

  decision of_writing() const {
    if (const auto res = of_user(); res.why != errc::none)
      return res;
    // Otherwise a user could pin an insult, and then block its victim.
    const auto skips_peer = is_trusted() || what == action::unpin;
    const auto peer = skips_peer ? "" : peer_of(chat, uid);
    // An allow list must not keep its owner from uploading a profile picture.
    if (what == action::upload && chat.type == channel_type::person
        && peer == uid)
      return granted;
    if (lacks(fact::member))
      return need(fact::member | (peer.empty() ? 0 : fact::peer));
    const auto res = of_writing_in_chat(peer);
    if (res.why != errc::none || what != action::mention_all)
      return res;
    return {{moderation::may_mention_all(options.moderation, member)}};
  }

  decision of_writing_in_chat(std::string_view peer) const {
    // No error may reveal that the channel of another tenant exists.
    if (has_tenants(options) && asks_lists() && peer.empty()
        && !member.subscribed && !member.observer && !writes_as_watcher())
      return unless_system(of_stranger());
    if (lacks_group())
      return unless_system({errc::not_found, rejection_cause::unknown_group});
    const auto closed
      = of_closed_for_sender(chat, member.flags, is_trusted(), options);
    if (closed != errc::none)
      return of_closed(closed);
    const auto asks_peer = !peer.empty() && !facts.peer_is_system;
    if (asks_peer && lacks(fact::peer))
      return need(fact::peer);
    auto lists = asks_peer ? of_peer(peer) : ruling{};
    if (lists == errc::none)
      lists = of_lists();
    if (lists != errc::none)
      return unless_system(lists);
    if (lacks(fact::accounts) && (facts.is_system || facts.peer_is_system))
      return need(fact::accounts);
    return facts.from == origin::back_end ? granted : of_settings();
  }

  decision of_closed(const ruling& why) const {
    return why == errc::banned && spares_system() ? unless_system(why)
                                                  : decision{why};
  }

  /// The settings of a chat, for a user whom its lists allow to write.
  decision of_settings() const {
    // This stops a system account too, because a replica knows only whether a
    // message is from the back end.
    if (member.is_frozen())
      return {{errc::frozen}};
    // A vote and the close of an own poll count as reactions.
    if (has(flag::read_only)
        && (what != action::react || !has(flag::readers_react)))
      return only_roles(rejection_cause::read_only);
    return granted;
  }

  /// Allows only the owner, the administrators and the system accounts.
  decision only_roles(rejection_cause cause) const {
    if (!asks_lists())
      return granted;
    if (lacks(fact::role))
      return need(fact::role);
    return member.role == member_role::member
             ? unless_system({errc::not_allowed, cause})
             : granted;
  }

  /// Notes do not count, so that no error shows whether a ticket has them.
  bool lacks_group() const {
    return !has(flag::exists) && chat.type == channel_type::group
           && has_rule(options, dialect_rule::unknown_group_has_reason)
           && what == action::send && !facts.is_preview && !member.subscribed
           && !is_trusted() && ticket_of_notes(chat).empty();
  }

  ruling of_peer(std::string_view peer) const {
    const auto& lists = facts.peer;
    if (lists.denied && !facts.is_preview)
      return {errc::denied};
    // The back ends for WuKongIM v2 put agents and staff on no lists.
    const auto is_staff = chat.type != channel_type::person
                          && (member.subscribed || !lists.allows_some);
    if (options.auth.whitelist_off_of_person || lists.allowed || is_staff
        || share_tenant(options, uid, peer)
        || (lists.allows_strangers
            && has_rule(options, dialect_rule::allow_stranger_has_effect)))
      return {};
    if (tenant_of(options, uid).empty() && tenant_of(options, peer).empty())
      return {errc::not_allowed};
    return {errc::not_allowed, rejection_cause::other_tenant};
  }

  ruling of_lists() const {
    if (member.observer && facts.from != origin::back_end)
      return only_observes.why;
    if (!asks_lists())
      return {};
    if (member.barred && writes_as_watcher())
      return is_barred;
    if (member.denied)
      return {errc::denied, member.has_roles() ? rejection_cause::silenced
                                               : rejection_cause::none};
    if (!member.subscribed && !writes_as_watcher())
      return of_stranger();
    return {passes_allow_list() ? errc::none : errc::not_allowed};
  }

  /// Only support sees the cause, so it reveals no notes to the user.
  ruling of_stranger() const {
    return {errc::not_subscribed, has(flag::notes) ? rejection_cause::not_staff
                                                   : rejection_cause::none};
  }

  /// True if the subscribers and the lists of the chat apply to the user.
  bool asks_lists() const {
    using namespace channel_type;
    const auto x = chat.type;
    if (x == person || x == info || x == customer_service || is_trusted())
      return false;
    // The id names the two ends of an agent chat, or the visitor.
    return (x != agent && x != visitors) || !may_read(chat, uid);
  }

  /// A user who passes does not wait for the Raft group of the system accounts.
  decision unless_system(ruling why) const {
    return lacks(fact::accounts) ? need(fact::accounts) : decision{why};
  }

  // -- managing a group -------------------------------------------------------

  /// The replicas check the rule of the group again. They cannot check the
  /// option, or the bans, which are in another Raft group.
  decision of_managing() const {
    if (member.observer)
      return only_observes;
    if (const auto e = of_group_rule();
        e != errc::none || what == action::leave)
      return by_chat(e);
    if (facts.is_preview && member.is_disbanded())
      return {{errc::disbanded}};
    // All members would see the pin or the name, so they count as writing.
    if (has(flag::chat_send_ban)
        && (what == action::pin || what == action::change_profile))
      return {of_send_ban(member.flags)};
    return is_turned_off(member) ? groups_off : of_user();
  }

  errc of_group_rule() const {
    switch (what) {
    case action::set_open:
    case action::add_members:
    case action::remove_members:
      return may_change_members(member);
    case action::change_profile:
      return may_change_profile(member);
    case action::set_roles:
      return of_role_change();
    case action::leave:
      return may_leave(member);
    case action::disband:
      return may_disband(member);
    default:
      return may_manage(member);
    }
  }

  /// A former owner may retry a handover, which only a replica can recognize.
  errc of_role_change() const {
    const auto e = may_set_roles(member);
    if (facts.is_preview
        || (e != errc::not_allowed && e != errc::banned
            && e != errc::disbanded))
      return e;
    return member.denied ? errc::denied : errc::none;
  }

  /// The option does not concern a group whose back end has given it roles.
  bool is_turned_off(const member_facts& group) const {
    return facts.from == origin::user && !options.client_api.groups_on
           && (group.user_group || !group.has_roles());
  }

  // -- the other actions ------------------------------------------------------

  decision of_other_action() const {
    switch (what) {
    case action::search:
    case action::read:
      return of_reading();
    case action::watch:
      return of_watching();
    case action::listen:
      return chat.type == channel_type::data ? of_listening() : of_watching();
    case action::get_alerts:
      return of_alerts();
    case action::join:
      return member.observer ? only_observes : of_joining();
    case action::list_observers:
      return member.observer || member.role != member_role::member
               ? granted
               : decision{{errc::not_allowed}};
    default: // It changes what the chat has, and needs no right to write.
      if (member.observer)
        return only_observes;
      return {{member.is_frozen() ? errc::frozen : errc::none}};
    }
  }

  decision of_reading() const {
    const reader_facts place{.subscribed = member.subscribed,
                             .observer = member.observer};
    return {{may_read(chat, uid, place) ? errc::none : errc::not_subscribed}};
  }

  decision of_alerts() const {
    const auto reading = of_reading();
    const attention_facts place{reading.why == errc::none, member.observer,
                                member.alerts_observers()};
    return attention_of({}, place).why == no_alert::observer ? only_observes
                                                             : reading;
  }

  /// The lists of a group restrict only writing, so a silenced user watches.
  decision of_watching() const {
    if (const auto reading = of_reading();
        reading.why == errc::none || !is_public_to_user())
      return reading;
    if (const auto why = of_closed_chat(chat, member.flags); why != errc::none)
      return {why};
    return member.barred ? decision{is_barred} : granted;
  }

  /// With `public_read`, a data channel is open to everybody whom its lists do
  /// not exclude. Without it, no error reveals anything about the channel.
  decision of_listening() const {
    if (const auto reading = of_reading();
        reading.why != errc::none && !(has(flag::public_read) && is_in_reach()))
      return reading;
    if (const auto why = of_closed_chat(chat, member.flags); why != errc::none)
      return {why};
    if (member.denied)
      return {{errc::denied}};
    return {{passes_allow_list() || member.subscribed ? errc::none
                                                      : errc::not_allowed}};
  }

  /// A closed group gets the same decision as an unknown one.
  decision of_joining() const {
    auto group = member;
    // The group may have been opened before the service was closed.
    if (options.client_api.closed_on)
      group.flags &= ~flag::open;
    const auto e = may_join(group);
    return is_turned_off(e == errc::not_subscribed ? member_facts{} : group)
             ? groups_off
             : by_chat(e);
  }

  // -- the facts --------------------------------------------------------------

  decision of_user() const {
    if (lacks(fact::bans))
      return need(fact::bans);
    const auto spared = is_trusted() && spares_system() ? flag::ban : 0;
    return {of_bans(facts.user_flags & ~spared)};
  }

  bool spares_system() const {
    return has_rule(options, dialect_rule::ban_spares_system);
  }

  bool lacks(unsigned one) const {
    return (facts.known & one) == 0;
  }

  bool has(std::uint32_t channel_flag) const {
    return (member.flags & channel_flag) != 0;
  }

  bool is_trusted() const {
    return facts.from == origin::back_end || facts.is_system;
  }

  /// A public channel belongs to the tenant of its id. A guest has no tenant,
  /// but the back end has named the group in its token.
  bool is_in_reach() const {
    return !has_tenants(options) || is_guest(uid)
           || share_tenant(options, uid, chat.id);
  }

  /// A command channel has the flags of its group, but only members use it.
  bool is_public_to_user() const {
    return is_public_group(chat, member.flags) && !is_command_channel(chat.id)
           && is_in_reach();
  }

  bool writes_as_watcher() const {
    return has(flag::public_write) && is_public_to_user() && !is_guest(uid)
           && admits_watchers(what);
  }

  bool passes_allow_list() const {
    return member.allowed || !member.allows_some;
  }
};

} // namespace

decision decide(action what, const channel_key& chat, std::string_view uid,
                const chat_facts& facts, const option_values& options) {
  return rules{what, chat, uid, facts, options}.result();
}

} // namespace jindou::policy
