#include "storage/users/user_removal.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/log/revision.hpp"
#include "messages/users/erased_chat.hpp"
#include "messages/wire/json_text.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// Half of the changed rows at which the applier starts a state checkpoint, so
/// that a step never makes it wait for the disk.
constexpr std::size_t removal_rows_max = 128;

/// Reading the next row of a table is this much cheaper than finding a row.
constexpr std::size_t table_rows_per_read = 8;

void add_deletion(const channel_key& channel, const stored_message& x,
                  removal_step& out) {
  auto* last = out.commands.empty()
                 ? nullptr
                 : std::get_if<command::messages_delete>(&out.commands.back());
  if (last == nullptr || last->channel != channel
      || last->messages.size() == command::messages_delete::messages_max)
    last = &std::get<command::messages_delete>(
      out.commands.emplace_back(command::messages_delete{channel, {}}));
  last->messages.push_back(deletion_of(x));
  last->messages.back().from_uid.clear();
  ++out.rows;
}

std::uint64_t size_of_list(const channel_row& of, command::list x) {
  return of.counts[static_cast<std::size_t>(x)];
}

std::vector<command::any> reset_own_channel(const channel_row& x) {
  using command::list;
  std::vector<command::any> res;
  for (auto which : {list::subscriber, list::deny, list::allow})
    if (size_of_list(x, which) > 0)
      res.emplace_back(command::members_clear{x.key, which});
  if ((x.flags & ~command::channel_flags::exists) != 0)
    res.emplace_back(command::channel_put{x.key, 0});
  return res;
}

/// True if the user's conversation was created by the channel's first message.
bool opens_conversations_once(const user_channel& in, std::string_view uid) {
  const auto& key = in.stored.row.key;
  if (in.last_seq == 0 || is_command_channel(key.id))
    return false;
  return key.type == channel_type::customer_service
           ? visitor_of(key.id) == uid
           : key.type == channel_type::person && in.chat;
}

std::vector<command::any> leave_lists(const user_channel& in,
                                      const std::string& uid) {
  using command::list;
  using command::channel_flags::lost_conversations;
  const auto& row = in.stored.row;
  std::vector<command::any> res;
  if (in.subscribed)
    res.emplace_back(command::members_remove{row.key, list::subscriber, {uid}});
  // An empty allow list would open the channel to all of its subscribers.
  if (in.allowed
      && (row.key.type == channel_type::person
          || size_of_list(row, list::allow) > 1))
    res.emplace_back(command::members_remove{row.key, list::allow, {uid}});
  if (opens_conversations_once(in, uid)
      && (row.flags & lost_conversations) == 0)
    res.emplace_back(command::channel_put{row.key, lost_conversations});
  return res;
}

} // namespace

result<removal_step> user_removal::step() {
  removal_step res;
  auto done = scan_.step([&] {
    if (stage_ == stage::account)
      drop_account(res);
    if (stage_ == stage::channels)
      visit_channels(res);
    if (stage_ == stage::conversations)
      drop_conversations(res);
    if (stage_ == stage::notes)
      drop_notes(res);
  });
  if (!done)
    return done.error();
  return res;
}

bool user_removal::is_full(const removal_step& x) const {
  return x.rows >= removal_rows_max || scan_.exhausted();
}

void user_removal::drop_account(removal_step& out) {
  auto& tables = scan_.store().tables;
  if (scan_.or_absent(tables.user(scan_.rep(), scan_.uid())))
    out.commands.emplace_back(command::user_drop{scan_.uid()});
  // In a cluster, /message/sync keeps this note for /message/syncack.
  auto synced = "synced/" + scan_.uid();
  if (scan_.or_absent(tables.control(scan_.rep(), synced)))
    out.commands.emplace_back(command::control_drop{std::move(synced)});
  stage_ = stage::channels;
}

void user_removal::visit_channels(removal_step& out) {
  while (!is_full(out)) {
    const auto before = chan_no_;
    auto in = scan_.next_channel(chan_no_);
    if (chan_no_ != before)
      seq_ = 0;
    if (!in || !delete_messages(*in, out))
      break;
    leave_channel(*in, out);
    ++chan_no_;
    seq_ = 0;
  }
  if (scan_.past_channels(chan_no_))
    stage_ = stage::conversations;
}

/// Returns true if the channel is finished. Hidden messages are deleted too,
/// because their removal would wait for the webhooks. The order is ascending,
/// which `sender_drop` relies on.
bool user_removal::delete_messages(user_channel& in, removal_step& out) {
  const auto& row = in.stored.row;
  if (!first_round_ && in.chat && row.removed_to + row.expired == in.last_seq)
    return true;
  seq_ = std::max<message_seq>(seq_, row.removed_to);
  while (seq_ < in.last_relevant && !is_full(out))
    if (auto x = scan_.message(in, ++seq_);
        x && !(x->deleted && x->body.from_uid.empty()))
      add_deletion(row.key, *x, out);
  return seq_ >= in.last_relevant;
}

void user_removal::leave_channel(const user_channel& in,
                                 removal_step& out) const {
  const auto& row = in.stored.row;
  const auto before = out.commands.size();
  if (in.has_sender_row)
    out.commands.emplace_back(command::sender_drop{row.key, scan_.uid()});
  // A purge also deletes the streams that belong to no stored message.
  if (in.chat && (first_round_ || row.hidden_to < in.last_seq))
    out.commands.emplace_back(command::messages_hide{row.key, 0, {}});
  auto changes = in.own ? reset_own_channel(row) : leave_lists(in, scan_.uid());
  out.rows += out.commands.size() - before + changes.size();
  if (!changes.empty())
    out.changes.push_back({row.key, std::move(changes)});
}

/// Reads the whole table, because a peer can have a conversation with the user
/// although their chat has no message.
void user_removal::drop_conversations(removal_step& out) {
  auto& rows = scan_.store().conversations;
  const auto after = conversation_;
  auto& x = conversation_;
  rows.bind(scan_.rep(), std::string_view{after.uid}, after.channel.type,
            std::string_view{after.channel.id});
  for (std::size_t n = 1; !is_full(out); ++n) {
    if (!scan_.or_absent(rows.step())) {
      stage_ = stage::notes;
      break;
    }
    scan_.count_reads(n % table_rows_per_read == 0 ? 1 : 0);
    x.uid = rows.text(0);
    x.channel.type = static_cast<std::uint8_t>(rows.integer(1));
    x.channel.id = rows.text(2);
    if (x.uid == scan_.uid() || is_chat_of(x.channel, scan_.uid())) {
      out.commands.emplace_back(command::conversation_drop{x.uid, x.channel});
      ++out.rows;
    }
  }
  rows.reset();
}

/// /message/send notes the origin of a streamed message as JSON, if no group
/// has recorded it.
void user_removal::drop_notes(removal_step& out) {
  const auto sender = "\"from_uid\":" + wire::json_string(scan_.uid());
  auto& rows = scan_.store().stream_notes;
  const auto after = note_;
  rows.bind(scan_.rep(), std::string_view{after});
  while (!is_full(out)) {
    if (!scan_.or_absent(rows.step())) {
      stage_ = stage::finished;
      break;
    }
    scan_.count_reads(1);
    note_ = rows.text(0);
    if (as_text(rows.blob(1)).find(sender) != std::string_view::npos) {
      out.commands.emplace_back(command::control_drop{note_});
      ++out.rows;
    }
  }
  rows.reset();
}

} // namespace jindou::storage
