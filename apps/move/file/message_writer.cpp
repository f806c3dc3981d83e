#include "apps/move/file/message_writer.hpp"

#include "apps/move/file/stream_content.hpp"
#include "messages/tables/pin_tables.hpp"
#include "messages/threads/quotes.hpp"

#include <algorithm>
#include <deque>
#include <span>
#include <utility>

namespace jindou::moving {

namespace {

/// A request is sent at one of these sizes, where a message and a reaction are
/// one item each. It then stays within the limits of the node.
constexpr std::size_t request_items_enough = 5'000;
constexpr std::size_t request_bytes_enough = 4 << 20;

/// As in the replies of @jindou/client.
constexpr std::size_t quote_characters_max = 200;

wire::json_object text_payload(std::string_view text) {
  wire::json_object res;
  res.number("type", 1).text("content", text);
  return res;
}

} // namespace

void message_writer::write(const chat_plan& chat,
                           const std::function<void()>& on_message) {
  chat_ = &chat;
  choose_pins();
  each_message(stage_, chat, [&](message_seq seq, const staged_message& x) {
    add_message(seq, x);
    on_message();
  });
  end_channel();
}

void message_writer::choose_pins() {
  std::deque<std::uint64_t> newest;
  each_staged<staged_note>(
    stage_, stage_key(stage_kind::pin, {chat_->channel.source}),
    [&newest](const staged_note& x) {
      newest.push_back(x.line);
      if (newest.size() > keyed::pin_row::per_channel_max)
        newest.pop_front();
    });
  pins_ = {newest.begin(), newest.end()};
}

/// A message with very many reactions is repeated in several requests.
void message_writer::add_message(message_seq seq, const staged_message& x) {
  const auto row = row_of(seq, x);
  note_parent(seq, x);
  const auto reactions = reactions_of(x);
  if (seq < chat_->stored || chat_->is_finished())
    return;
  for (std::span left{reactions};;) {
    const auto some = left.first(std::min(left.size(), request_items_enough));
    left = left.subspan(some.size());
    auto whole = row;
    if (!some.empty())
      whole.array("reactions", some, std::identity{});
    add_row(whole.end(), some.size());
    if (left.empty())
      return;
  }
}

wire::json_object message_writer::row_of(message_seq seq,
                                         const staged_message& x) {
  const auto id = std::to_string(id_of_message(*chat_, seq, x));
  const auto has_time = x.time != staged_message::no_time;
  wire::json_object res;
  res.number("message_seq", seq)
    .text("message_idstr", id)
    .text("from_uid", x.uid);
  res.number("timestamp", (has_time ? x.time : now_) / 1'000);
  tally_.keep(x.is_deleted ? "deleted messages, without their content"
                           : "messages");
  tally_.keep("messages without a time, with that of this import",
              has_time ? 0 : 1);
  if (x.is_deleted)
    return res.number("is_deleted", 1).number("deleted_at_ms", x.deleted_at);
  tally_.keep("addresses of attachments", x.attachments);
  res.text("client_msg_no", x.id.empty() ? id : x.id);
  res.json("header", R"({"red_dot":1})").base64("payload", payload_of(x));
  if (pins_.contains(x.offset)) {
    tally_.keep("pins");
    res.text("pinned_by", x.pinned_by).number("pinned_at_ms", x.pinned_at);
  } else if (x.pinned_at != 0) {
    tally_.leave_out("pins beyond the newest 20 of a chat");
  }
  return res;
}

std::string message_writer::payload_of(const staged_message& x) {
  auto res = text_payload(x.text);
  if (x.more != "{}")
    res.members_of(x.more);
  if (x.parent.empty())
    return res.end();
  if (const auto reply = stage_.find(
        stage_key(stage_kind::quote, {chat_->channel.source, x.parent}))) {
    tally_.keep("replies in threads");
    res.members_of(*reply);
  } else {
    tally_.leave_out(
      "links of replies whose parent is later, elsewhere or left out");
  }
  return res.end();
}

/// Stores the member `reply` of the replies to `x`.
void message_writer::note_parent(message_seq seq, const staged_message& x) {
  if (!stage_.has_mark(mark_key(x.id), stage_mark::has_replies))
    return;
  const auto author = unpacked<staged_user>(
    stage_.find(stage_key(stage_kind::user, {x.uid})).value_or(""));
  wire::json_object reply;
  reply.text("message_id", std::to_string(id_of_message(*chat_, seq, x)))
    .number("message_seq", seq);
  reply.text("from_uid", x.uid).text("from_name", author.name);
  reply.json(
    "payload",
    text_payload(first_characters(x.text, quote_characters_max)).end());
  const auto member = wire::json_object{}.json("reply", reply.end()).end();
  stage_.add(stage_key(stage_kind::quote, {chat_->channel.source, x.id}),
             without_quotes(member, x.is_deleted ? all_quotes : 0));
}

/// A user has one reaction to a message, so the newest counts.
std::vector<std::string> message_writer::reactions_of(const staged_message& x) {
  std::vector<std::string> res;
  if (x.is_deleted
      || !stage_.has_mark(mark_key(x.id), stage_mark::has_reactions))
    return res;
  std::string last_uid;
  each_staged<staged_reaction>(
    stage_, stage_key(stage_kind::reaction, {x.id}),
    [&](const staged_reaction& one) {
      if (std::exchange(last_uid, one.uid) != one.uid)
        res.emplace_back();
      res.back() = wire::json_object{}
                     .text("uid", one.uid)
                     .text("emoji", one.emoji)
                     .number("created_at", one.time / 1'000)
                     .end();
    });
  tally_.keep("reactions", res.size());
  return res;
}

void message_writer::add_row(std::string row, std::size_t reactions) {
  items_ += 1 + reactions;
  bytes_ += row.size();
  rows_.push_back(std::move(row));
  if (items_ >= request_items_enough || bytes_ >= request_bytes_enough)
    flush();
}

void message_writer::end_channel() {
  if (rows_.empty())
    return;
  channels_.push_back(
    chat_->body().array("messages", rows_, std::identity{}).end());
  bytes_ += chat_->target.id.size();
  rows_.clear();
}

void message_writer::flush() {
  end_channel();
  if (channels_.empty())
    return;
  auto body
    = wire::json_object{}.array("channels", channels_, std::identity{}).end();
  channels_.clear();
  items_ = bytes_ = 0;
  sink_.wait();
  sink_.send({{"/import/messages", std::move(body)}});
}

} // namespace jindou::moving
