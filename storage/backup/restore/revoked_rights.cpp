#include "storage/backup/restore/revoked_rights.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/manager_token_prefix.hpp"
#include "messages/catalog/command_traits.hpp"
#include "messages/chat/groups/group_rule_names.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/tables/feature_rows.hpp"
#include "messages/text/visible_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <array>
#include <concepts>
#include <optional>
#include <string_view>
#include <utility>
#include <variant>

namespace jindou::storage::backup_log {

namespace {

/// In the order of `change_kind`. {0} is the subject, and {1} the detail.
constexpr std::array change_patterns{
  "erased {0}",
  "erased {0}",
  "banned {0}",
  "muted {0}",
  "froze {0}",
  "disbanded {0}",
  "purged {0}",
  "revoked a link to {0}",
  "ended the links of {0}, by a ban that was lifted",
  "removed user {1} from {0}",
  "put user {1} on the deny list of {0}",
  "took user {1} off the allow list of {0}",
  "silenced user {1} in {0}",
  "barred user {1} from {0}",
  "declined the request of user {1} to join {0}",
  "demoted user {1} in {0}",
  "removed the system account {1}",
  "turned on {1} for {0}",
  "turned off {1} for {0}",
  "{0} blocked the group {1}",
  "revoked the manager token {1}",
  "user {1} left {0}",
  "made user {1} the owner of {0}",
  "made user {1} an observer of {0}",
  "changed the {1} of {0}",
  "replaced or revoked the stored token of {0}",
  "set the manager token {1}",
};

static_assert(change_patterns.size() == change_kinds);

/// Returns nothing for the columns of another table.
template <class Row>
std::optional<Row> changed_row(std::uint8_t table, byte_span columns) {
  constexpr const auto& of = keyed::description_of<Row>;
  auto all = table == keyed::number_of_table<Row>()
               ? keyed::decode_values(of, columns)
               : std::nullopt;
  if (!all || all->size() != of.column_count)
    return std::nullopt;
  return keyed::take_row<Row>(*all);
}

/// Collects the changes of commands. It has an `on` for each command that can
/// take a right away, and for those that give one back.
class right_collector {
public:
  using enum change_kind;

  std::vector<right_change> all;

  void add(const command::any& x) {
    std::visit(
      [this](const auto& y) {
        if constexpr (requires { this->on(y); })
          this->on(y);
      },
      static_cast<const command::any::variant&>(x));
  }

  void on(const command::group_put& x) {
    for (const auto& step : command::steps_of(x))
      add(step);
  }

  // -- erasures and tokens ----------------------------------------------------

  void on(const command::control_put& x) {
    const std::string_view name = x.name;
    if (name.starts_with(running_erasure_prefix)
        && name.substr(name.rfind('/')).starts_with("/uid"))
      note(user_erased, user(x.value));
    if (name.starts_with(manager_token_prefix))
      note(x.value.empty() ? manager_token_revoked : manager_token_replaced, {},
           name.substr(manager_token_prefix.size()));
  }

  void on(const command::group_erase& x) {
    note(group_erased, x.channel);
  }

  /// Retention hides its messages again by itself.
  void on(const command::messages_hide& x) {
    if (x.to == 0)
      note(purged, x.channel);
  }

  void on(const command::device_put& x) {
    note(token_replaced, user(x.uid));
  }

  void on(const command::device_token_put& x) {
    note(token_replaced, user(x.uid));
  }

  void on(const command::devices_log_out& x) {
    note(token_replaced, user(x.uid));
  }

  void on(const command::invite_drop& x) {
    note(link_revoked, x.channel);
  }

  // -- settings ---------------------------------------------------------------

  void on(const command::channel_put& x) {
    namespace bits = command::channel_flags;
    if (!x.only_if_missing && x.flags != bits::lost_conversations)
      note_flags(x.channel, bits::ban | bits::send_ban | bits::disband,
                 x.flags);
  }

  void on(const command::flag_put& x) {
    note_flags(x.channel, x.flag, x.on ? x.flag : 0);
  }

  void on(const command::flags_put& x) {
    note_flags(x.channel, x.mask, x.values);
    if (x.slow_seconds)
      note(turned_on, x.channel, "the slow mode", *x.slow_seconds != 0);
  }

  void on(const command::send_ban_put& x) {
    note(send_banned, x.channel, {}, x.on);
  }

  void on(const command::group_settings& x) {
    if (x.read_only)
      note(turned_on, x.channel, "read_only", *x.read_only);
    if (x.open)
      note(turned_off, x.channel, "open", !*x.open);
  }

  void on(const command::group_rules_put& x) {
    for (const auto& [rule, name] : named_group_rules)
      if (const auto bit = std::to_underlying(rule);
          ((x.rules.on | x.rules.off) & bit) != 0)
        note(turned_off, x.channel, name, (x.rules.on & bit) == 0);
  }

  void on(const command::group_freeze& x) {
    note(frozen, x.channel, {}, x.frozen);
  }

  void on(const command::finality_put& x) {
    note(turned_on, x.channel, "final_messages", x.on);
  }

  template <class Command>
    requires std::same_as<Command, command::channel_disband>
             || std::same_as<Command, command::group_disband>
  void on(const Command& x) {
    note(disbanded, x.channel);
  }

  void on(const command::profile_put& x) {
    if (x.change.hide_presence)
      note(turned_on, x.channel, "hide_presence", *x.change.hide_presence);
  }

  // -- lists and roles --------------------------------------------------------

  /// The first entry of an allow list excludes all other users.
  void on(const command::members_add& x) {
    if (x.reset || x.list == command::list::allow)
      on(command::members_clear{x.channel, x.list});
    note_list(x.channel, x.list, x.uids, true);
  }

  void on(const command::members_remove& x) {
    note_list(x.channel, x.list, x.uids, false);
  }

  void on(const command::members_clear& x) {
    if (x.list != command::list::deny)
      note(list_changed, x.channel,
           x.list == command::list::allow ? "allow list" : "members");
  }

  void on(const command::group_add& x) {
    note_each(removed, x.channel, x.uids, false);
  }

  void on(const command::group_remove& x) {
    for (const auto& uid : x.uids)
      note(uid == x.by ? left : removed, x.channel, uid);
  }

  void on(const command::observers_add& x) {
    note_each(new_observer, x.channel, x.uids, true);
  }

  void on(const command::observers_remove& x) {
    note_each(removed, x.channel, x.uids, true);
  }

  void on(const command::staff_put& x) {
    note(list_changed, x.channel, "staff");
  }

  void on(const command::role_put& x) {
    note(demoted, x.channel, x.uid, x.role == keyed::member_role::member);
    note(new_owner, x.channel, x.uid, x.role == keyed::member_role::owner);
  }

  void on(const command::block_put& x) {
    note(denied, x.channel(), x.target, x.blocked);
  }

  void on(const command::group_silence& x) {
    note(silenced, x.channel, x.uid, x.silenced, !x.by.empty());
  }

  void on(const command::bar_put& x) {
    note(barred, x.channel, x.uid, x.barred, !x.by.empty());
  }

  void on(const command::join_request_end& x) {
    note(declined, x.channel, x.uid, !x.approved);
  }

  // -- feature tables ---------------------------------------------------------

  void on(const command::table_put& x) {
    note_row(x.table, x.row, true);
  }

  void on(const command::table_drop& x) {
    note_row(x.table, x.prefix, false);
  }

private:
  static channel_key user(const std::string& uid) {
    return {channel_type::person, uid};
  }

  /// A command channel only follows its channel.
  void note(change_kind kind, const channel_key& subject,
            std::string_view detail = {}, bool revokes = true,
            bool by_user = false) {
    if (!is_command_channel(subject.id))
      all.push_back({kind, subject, std::string{detail}, revokes, by_user});
  }

  void note_each(change_kind kind, const channel_key& subject,
                 const std::vector<std::string>& uids, bool revokes) {
    for (const auto& uid : uids)
      note(kind, subject, uid, revokes);
  }

  void note_list(const channel_key& subject, command::list list,
                 const std::vector<std::string>& uids, bool is_added) {
    if (list == command::list::deny)
      note_each(denied, subject, uids, is_added);
    else if (list == command::list::subscriber)
      note_each(removed, subject, uids, !is_added);
    else if (subject.id == well_known::system_uid)
      note_each(system_account_removed, subject, uids, !is_added);
    else
      note_each(disallowed, subject, uids, !is_added);
  }

  void note_flags(const channel_key& subject, std::uint32_t written,
                  std::uint32_t raised) {
    namespace bits = command::channel_flags;
    if (!is_own_channel_of_user(subject)) // It has no effect there.
      written &= ~bits::send_ban;
    for (const auto& [bit, kind] : {std::pair{bits::ban, banned},
                                    {bits::send_ban, send_banned},
                                    {bits::disband, disbanded}})
      if ((written & bit) != 0)
        note(kind, subject, {}, (raised & bit) != 0);
    // Each of these gives a right.
    for (const auto& x : bits::group_flags)
      if ((written & x.bit & bits::switches) != 0)
        note(turned_off, subject, x.name, (raised & x.bit) == 0);
  }

  void note_row(std::uint8_t table, byte_span columns, bool is_put) {
    if (const auto x = changed_row<keyed::barred_row>(table, columns))
      note(barred, x->channel, x->uid, is_put);
    if (const auto x = changed_row<keyed::blocked_group_row>(table, columns))
      note(group_blocked, user(x->uid), x->channel.id, is_put);
    if (const auto x = changed_row<keyed::invitation_rule_row>(table, columns))
      note(turned_on, user(x->uid), "only_contacts_add", x->only_contacts_add);
    if (const auto x = changed_row<keyed::privacy_row>(table, columns))
      note(turned_on, user(x->uid), "hide_read_marks", x->hide_read_marks);
  }
};

template <class Command>
constexpr bool is_collected
  = requires(right_collector to, const Command& x) { to.on(x); };

template <class... Commands>
consteval bool collects_all_that_revoke(const std::variant<Commands...>*) {
  return ((Commands::declared.revokes == command::revokes::no
           || is_collected<Commands>)
          && ...);
}

static_assert(collects_all_that_revoke(static_cast<command::any*>(nullptr)),
              "a command that can take a right away needs an `on` above");

} // namespace

std::vector<right_change> right_changes_of(const command::any& x) {
  right_collector res;
  res.add(x);
  return std::move(res.all);
}

std::string change_text(change_kind kind, const channel_key& subject,
                        const std::string& detail) {
  const auto prefix = subject.type == channel_type::person
                        ? "user "
                        : fmt::format("channel {}/", unsigned{subject.type});
  return fmt::format(fmt::runtime(change_patterns[std::to_underlying(kind)]),
                     prefix + visible(subject.id), visible(detail));
}

} // namespace jindou::storage::backup_log
