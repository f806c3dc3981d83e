#include "apps/move/file/merge/messages/message_batch.hpp"

#include <utility>

namespace jindou::moving {

namespace {

/// A request is sent at one of these sizes. It then stays within the limits of
/// the node, although base64 and the escapes of JSON add to the bytes.
constexpr std::size_t request_items_enough = 5'000;
constexpr std::size_t request_bytes_enough = 2 << 20;

/// A file has at least so many bytes in a request. So a kill wastes few copies.
constexpr std::size_t bytes_of_copy = request_bytes_enough / 200;

/// So many reactions of the longest uids fit into one request.
constexpr std::size_t reactions_per_row_max = 2'000;

std::string import_body(const std::vector<std::string>& channels) {
  return wire::json_object{}.array("channels", channels, std::identity{}).end();
}

std::string channel_with_rows(const chat_plan& chat,
                              const std::vector<std::string>& rows) {
  return chat.body().array("messages", rows, std::identity{}).end();
}

} // namespace

void message_batch::add(const chat_plan& chat, chat_history& history,
                        const staged_message& x) {
  const auto id = id_of_message(chat, x.id);
  auto& added = messages_.emplace_back(&chat, x, wire::json_object{});
  added.key = history.key_of(id);
  added.end = history.end_at(chat.last_seq);
  added.row.number("message_seq", chat.last_seq)
    .text("message_idstr", std::to_string(id))
    .text("from_uid", x.is_line ? "" : x.uid)
    .number("timestamp",
            (x.time != staged_message::no_time ? x.time : run_.now) / 1'000);
  if (x.is_deleted) {
    added.row.number("is_deleted", 1).number("deleted_at_ms", x.deleted_at);
  } else {
    added.row.text("client_msg_no", has_own_id(x) ? x.id : std::to_string(id))
      .number("red_dot", x.is_line ? 0 : 1);
    added.reply = x.is_line ? "" : history.reply_to(x.parent);
    add_marks(history, added);
  }
  if (!x.upload.address.empty() && run_.files.may_copy(x.upload.address)) {
    added.file = {x.upload.address, chat.target, owner_of_chat(chat).name};
    added.copied = history.file_of(x);
    bytes_ += bytes_of_copy;
  }
  history.note_parent(x, chat.last_seq, content_of(x, copied_file{}));
  bytes_ += packed(x).size() + added.reply.size() + chat.target.id.size();
  if (++items_ >= request_items_enough || bytes_ >= request_bytes_enough)
    flush();
}

void message_batch::add_marks(chat_history& history, new_message& to) {
  const auto id = id_of_message(*to.chat, to.staged.id);
  const auto add_effect
    = [&](std::string_view what, std::uint64_t key, std::string_view value) {
        effects_.push_back(
          {what, {key, hash_of_value(value), hash_of_value(value)}});
      };
  auto is_whole = true;
  for (const auto& x : history.reactions_of(to.staged, is_whole)) {
    bytes_ += to.reactions.emplace_back(imported_reaction_json(x)).size();
    add_effect("reactions", history.key_of(id, "reaction", x.uid), x.emoji);
  }
  items_ += to.reactions.size();
  if (history.keeps_pin(to.staged) && history.add_pin(to.row, to.staged))
    add_effect("pins", history.key_of(id, "pin"), value_of_flag(true));
}

void message_batch::add_content(new_message& x) {
  const auto file = x.file ? x.file->done : std::nullopt;
  auto content = content_of(x.staged, file);
  content.is_reply = !x.reply.empty();
  effects_.push_back(
    {row_of_message(x.staged),
     {x.key, hash_of_value(value_in_file(x.staged, file.has_value())),
      hash_of_value(content.value())}});
  if (content.is_deleted)
    return;
  if (file)
    effects_.push_back({{}, x.copied});
  for (const auto& one : details_of_message(run_, x.staged, content))
    effects_.push_back(one);
  x.row.base64("payload", payload_of(x.staged, content, x.reply));
}

/// A message with very many reactions is repeated in further requests.
std::string message_batch::row_of(const new_message& x,
                                  node_requests& further) {
  std::string res;
  std::span left{x.reactions};
  do {
    const auto some = left.first(std::min(left.size(), reactions_per_row_max));
    left = left.subspan(some.size());
    auto row = x.row;
    if (!some.empty())
      row.array("reactions", some, std::identity{});
    if (res.empty())
      res = row.end();
    else
      further.push_back(
        {"/import/messages",
         import_body({channel_with_rows(*x.chat, {row.end()})})});
  } while (!left.empty());
  return res;
}

void message_batch::flush() {
  if (messages_.empty())
    return;
  std::vector<file_copy*> copies;
  for (auto& x : messages_)
    if (x.file)
      copies.push_back(&*x.file);
  run_.files.copy(copies);
  node_requests requests{{"/import/messages", {}}};
  std::vector<std::string> channels;
  std::vector<std::string> rows;
  for (auto x = messages_.begin(); x != messages_.end(); ++x) {
    add_content(*x);
    rows.push_back(row_of(*x, requests));
    if (std::next(x) != messages_.end() && std::next(x)->chat == x->chat)
      continue;
    channels.push_back(channel_with_rows(*x->chat, std::exchange(rows, {})));
    effects_.push_back({{}, x->end});
  }
  requests.front().body = import_body(channels);
  requests.back().effects = std::exchange(effects_, {});
  messages_.clear();
  items_ = bytes_ = 0;
  run_.node.wait();
  run_.node.send("new messages", std::move(requests));
}

} // namespace jindou::moving
