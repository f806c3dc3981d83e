#include "storage/chat/users/scans/user_records.hpp"

#include "messages/chat/files/file_keys.hpp"
#include "messages/tables/feature_rows.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/groups/rules/channel_status.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/streams/answers.hpp"
#include "storage/chat/users/scans/user_rows.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// The stages of a channel are its memberships (0), its three lists and its
/// messages. Those of the account are the user (0) and two kinds of
/// conversations.
constexpr std::uint8_t stage_of_messages = 4;
constexpr std::uint8_t account_stages = 3;

/// The feature tables of a group follow its channels. The cursor then has this
/// channel number, the index of the table as its stage, and the last exported
/// key in `after.id`.
constexpr chan_t after_channels = ~chan_t{0};

constexpr std::size_t exported_rows_per_query = 256;

} // namespace

result<void> user_records::step(user_scan& scan) {
  scan.include_addressed();
  return scan.step([&] {
    if (at_.part != 0 && at_.chan_no == after_channels)
      add_feature_rows(scan);
    else if (at_.part != 0)
      add_channels(scan);
    else if (at_.stage == 0)
      add_account(scan);
    else if (at_.stage < account_stages)
      add_conversations(scan, static_cast<std::uint8_t>(at_.stage - 1));
    else
      at_ = {.part = 1};
  });
}

void user_records::add(exported_record x, std::size_t bytes) {
  records_.push_back(std::move(x));
  bytes_ += bytes;
}

void user_records::next_stage() {
  ++at_.stage;
  at_.after = {};
}

void user_records::add_account(user_scan& scan) {
  auto& in = scan.rows();
  if (auto x = scan.or_absent(in.find<user_row>(scan.uid())))
    add(exported_user{x->created}, 0);
  for (const auto& x :
       scan.or_absent(in.list(rows_with<device_row>(scan.uid()))))
    add(exported_device{x.flag, x.level, !x.token.empty(), x.updated}, 0);
  next_stage();
}

void user_records::add_conversations(user_scan& scan, std::uint8_t kind) {
  const auto most
    = std::min(exported_rows_per_query, records_max_ - records_.size());
  const auto rows = scan.or_absent(
    conversations_after(scan.rows(), scan.uid(), kind, at_.after, most));
  for (const auto& x : rows) {
    add(exported_conversation{{x.channel, x.read_to, x.deleted_at, x.updated},
                              kind},
        x.channel.id.size());
    at_.after = x.channel;
  }
  if (rows.size() < most)
    next_stage();
}

void user_records::add_channels(user_scan& scan) {
  while (!full() && !scan.exhausted()) {
    auto no = at_.chan_no;
    auto in = scan.next_channel(no);
    if (no != at_.chan_no)
      at_ = {at_.part, no};
    if (!in || !add_channel(scan, *in))
      break;
    at_ = {at_.part, no + 1};
  }
  if (scan.past_channels(at_.chan_no)) {
    at_ = {at_.part, after_channels};
    add_feature_rows(scan);
  }
}

void user_records::add_feature_rows(user_scan& scan) {
  for (auto all = keyed::all_feature_tables(); at_.stage < all.size();
       next_stage()) {
    const auto& of = *all[at_.stage];
    if (of.id == keyed::file_hold_row::declared.id && !add_files(scan))
      return;
    if (!is_exported(of))
      continue;
    auto range = exported_rows(of, scan.uid());
    // The cursor comes from the caller, and must not select another user.
    if (auto last = keyed::decode_values(of, as_bytes(at_.after.id));
        last && last->size() == of.key_columns
        && keyed::starts_with(*last, range.prefix()))
      continue_after(range, *last);
    auto add_row = [&](const row_values& row) {
      add(exported_feature_row{&of, row}, keyed::encode_values(row).size());
      at_.after.id
        = as_text(keyed::encode_values(std::span{row}.first(of.key_columns)));
      return !full();
    };
    if (full() || !scan.visit_rows(range, add_row))
      return;
  }
  at_ = {at_.part + 1};
}

/// Returns true after the user's last file. The cursor has the last key.
bool user_records::add_files(user_scan& scan) {
  using keyed::file_hold_row;
  const auto prefix = files_prefix_of(scan.uid());
  while (!full() && !scan.exhausted()) {
    // No holder follows this one, so the range begins at the next key.
    auto found = scan.or_absent(scan.rows().list(
      rows_with<file_hold_row>().after(std::max(prefix, at_.after.id),
                                       keyed::holder_kind::report, "~"),
      1));
    scan.count_reads(1);
    if (found.empty() || !found.front().id.key.starts_with(prefix))
      return true;
    const auto& x = found.front();
    at_.after.id = x.id.key;
    if (x.phase != keyed::hold_phase::deleted)
      add(exported_file{x.id.key, x.size}, x.id.key.size());
  }
  return false;
}

/// Returns true if the channel is finished.
bool user_records::add_channel(user_scan& scan, user_channel& in) {
  at_.seq = std::max<message_seq>(at_.seq, in.stored.row.hidden_to);
  while (at_.stage < stage_of_messages || at_.seq < in.last_relevant) {
    if (full() || scan.exhausted())
      return false;
    if (at_.stage == 0)
      add_memberships(scan, in);
    else if (at_.stage < stage_of_messages)
      add_list(scan, in, static_cast<command::list>(at_.stage - 1));
    else
      add_message(scan, in);
  }
  return true;
}

void user_records::add_memberships(user_scan& scan, const user_channel& in) {
  const auto& row = in.stored.row;
  if (in.subscribed) {
    const auto labels = scan.or_absent(labels_of(scan.rows(), row.key));
    const auto slow
      = scan.or_absent(slow_seconds_of(scan.rows(), row.key, row.flags));
    add(exported_membership{row.key, command::list::subscriber, *in.subscribed,
                            row.flags, labels, slow},
        row.key.id.size() + labels.size());
  }
  if (in.allowed)
    add(exported_membership{row.key, command::list::allow, *in.allowed},
        row.key.id.size());
  if (in.own && has_settings(row.flags))
    add(exported_settings{row.flags}, 0);
  at_.stage = in.own ? 1 : stage_of_messages;
}

void user_records::add_list(user_scan& scan, const user_channel& in,
                            command::list which) {
  const auto most
    = std::min(exported_rows_per_query, records_max_ - records_.size());
  const auto rows = scan.or_absent(members_after(
    scan.rows(), in.stored.row.chan_no, which, at_.after.id, most));
  scan.count_reads(rows.size());
  for (const auto& x : rows) {
    add(exported_list_entry{which, x}, x.uid.size());
    at_.after.id = x.uid;
  }
  if (rows.size() < most)
    next_stage();
}

void user_records::add_message(user_scan& scan, user_channel& in) {
  auto x = scan.message(in, ++at_.seq);
  if (!x || x->deleted || lifetimes_.has_ended(*x))
    return;
  const auto& row = in.stored.row;
  exported_message res{row.key, *std::move(x), {}};
  const auto& body = res.message.body;
  if ((body.setting & wire::setting::stream) != 0)
    res.streams = scan.or_absent(streams_for_readers(
      scan.rows(), scan.level(), row, at_.seq, body.client_msg_no));
  auto bytes = res.message.record.size() + row.key.id.size();
  for (const auto& stream : res.streams)
    bytes += stream.content_bytes();
  add(std::move(res), bytes);
}

} // namespace jindou::storage
