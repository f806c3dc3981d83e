#include "apps/move/file/merge/chat_history.hpp"

#include "apps/move/file/stream_content.hpp"
#include "messages/chat/pins/pin_tables.hpp"
#include "messages/chat/threads/quotes.hpp"

#include <nlohmann/json.hpp>

#include <deque>

namespace jindou::moving {

namespace {

/// So many of the largest imported messages fit into one response.
constexpr message_seq messages_per_page = 200;

/// As in the replies of @jindou/client.
constexpr std::size_t quote_characters_max = 200;

constexpr std::string_view deleted_messages_row
  = "deleted messages, without their content";

std::string stored_key(const chat_plan& in, message_id id) {
  return stage_key(stage_kind::stored, {in.channel.source, std::to_string(id)});
}

bool needs_stored_messages(item_stage& stage, const chat_plan& x) {
  return x.messages != 0 || x.channel.truncated_at != 0
         || std::ranges::any_of(members_of(stage, x.channel).all, has_position);
}

} // namespace

std::string_view row_of_message(const staged_message& x) {
  if (x.is_deleted)
    return deleted_messages_row;
  if (is_part(x))
    return "further files of messages, as messages of their own";
  return x.is_line ? "system lines" : "messages";
}

std::vector<write_effect> details_of_message(import_run& run,
                                             const staged_message& x,
                                             const shown_content& content) {
  std::vector<write_effect> res(x.links.size(), {"addresses of attachments"});
  if (content.file) {
    res.push_back({"copied files"});
  } else if (!x.upload.address.empty()) {
    res.push_back({"addresses of attachments"});
    run.files.count_link(x.upload.address);
  }
  if (content.is_reply)
    res.push_back({"replies in threads"});
  else if (!x.parent.empty())
    run.tally.leave_out(
      "links of replies whose parent is later, elsewhere or left out");
  if (x.time == staged_message::no_time)
    res.push_back({"messages without a time, with that of their import"});
  return res;
}

std::string imported_reaction_json(const staged_reaction& x) {
  return wire::json_object{}
    .text("uid", x.uid)
    .text("emoji", x.emoji)
    .number("created_at", x.time / 1'000)
    .end();
}

chat_history::chat_history(import_run& run, const chat_plan& chat)
    : run_(run), chat_(chat) {
  read_pins();
  if (chat.stored == 0 || !needs_stored_messages(run.stage, chat))
    return;
  for (message_seq seq = 1; seq <= chat.stored && !run.log.stopped();
       seq += messages_per_page)
    read_page(seq);
  const auto end = end_at(chat.stored);
  takes_messages_ = run.record.find(end.key) == end;
  if (!takes_messages_)
    each_message(run.stage, chat, [this](const staged_message& x) {
      takes_messages_
        = takes_messages_ || id_of_message(chat_, x.id) == last_id_;
    });
}

void chat_history::read_pins() {
  std::deque<std::uint64_t> newest;
  each_staged<staged_note>(
    run_.stage, stage_key(stage_kind::pin, {chat_.channel.source}),
    [&newest](const staged_note& x) {
      newest.push_back(x.line);
      if (newest.size() > keyed::pin_row::per_channel_max)
        newest.pop_front();
    });
  newest_pins_ = {newest.begin(), newest.end()};
  if (chat_.stored == 0)
    return;
  const auto found = run_.node.ask("/message/pins", json_of(chat_.target));
  for (const auto& x : field(found, "pins"))
    pinned.insert(number_in(field(x, "message"), "message_id"));
}

void chat_history::read_page(message_seq first) {
  auto body = json_of(chat_.target);
  body["include_deleted"] = 1;
  for (auto seq = first; seq < first + messages_per_page && seq <= chat_.stored;
       ++seq)
    body["message_seqs"].push_back(seq);
  const auto found = run_.node.ask("/messages", body);
  for (const auto& one : field(found, "messages")) {
    const auto id = number_in(one, "message_id");
    auto x = message_on_node_in(one);
    if (x.timestamp < chat_.channel.truncated_at / 1'000
        && run_.record.find(key_of(id)) && remove(id, x))
      x.is_deleted = true;
    if (x.seq == chat_.stored)
      last_id_ = id;
    newest_timestamp_ = std::max(newest_timestamp_, x.timestamp);
    if (!x.is_deleted && run_.record.find(key_of(id)))
      earlier_places_.push_back({x.timestamp * 1'000, x.seq});
    unlisted_ += is_in_period(id, x) ? 1 : 0;
    run_.stage.add(stored_key(chat_, id), packed(x));
  }
}

std::optional<message_on_node> chat_history::find(message_id id) const {
  if (chat_.stored == 0)
    return std::nullopt;
  return run_.stage.find(stored_key(chat_, id))
    .transform(unpacked<message_on_node>);
}

bool chat_history::is_in_period(message_id id, const message_on_node& x) const {
  return !x.is_deleted && x.timestamp >= chat_.first_time / 1'000
         && run_.record.find(key_of(id));
}

void chat_history::note_listed(message_id id, const message_on_node& x) {
  unlisted_ -= is_in_period(id, x) ? 1 : 0;
}

std::uint64_t chat_history::key_of(message_id id, std::string_view name,
                                   std::string_view uid) const {
  return fact_key({chat_.channel.source, std::to_string(id), name, uid});
}

fact chat_history::end_at(message_seq seq) const {
  return {fact_key({chat_.channel.source, "end"}),
          hash_of_value(std::to_string(seq))};
}

fact chat_history::file_of(const staged_message& x) const {
  return {key_of(id_of_message(chat_, x.id), "file"),
          hash_of_value(lasting_part_of(x.upload.address))};
}

bool chat_history::remove(message_id id, const message_on_node& x) {
  const auto owner = owner_of_chat(chat_);
  const auto on_node = content_of(x).value();
  // After a kill, the record can lack a message that the node has.
  const fact assumed{0, 1, x.version == "0" ? hash_of_value(on_node) : 0};
  const auto effect
    = run_.ledger.decide(owner,
                         {key_of(id),
                          deleted_messages_row,
                          {},
                          shown_content{.text = {}, .is_deleted = true}.value(),
                          on_node},
                         assumed);
  if (!effect)
    return x.is_deleted;
  pinned.erase(id);
  run_.node.send(owner.name,
                 {{"/message/delete",
                   chat_.body()
                     .json("message_seqs", '[' + std::to_string(x.seq) + ']')
                     .end(),
                   {*effect}}});
  return true;
}

std::string chat_history::quote_of(message_id id, const message_on_node& x,
                                   const shown_content& content) const {
  const auto author = unpacked<staged_user>(
    run_.stage.find(stage_key(stage_kind::user, {x.uid})).value_or(""));
  wire::json_object reply;
  reply.text("message_id", std::to_string(id)).number("message_seq", x.seq);
  reply.text("from_uid", x.uid).text("from_name", author.name);
  reply.json(
    "payload",
    wire::json_object{}
      .number("type", 1)
      .text("content", first_characters(content.text, quote_characters_max))
      .end());
  return without_quotes(wire::json_object{}.json("reply", reply.end()).end(),
                        content.is_deleted ? all_quotes : 0);
}

void chat_history::note_parent(const staged_message& x, message_seq seq,
                               const shown_content& content) {
  if (run_.stage.has_mark(mark_key(x.id), stage_mark::has_replies))
    run_.stage.add(stage_key(stage_kind::quote, {chat_.channel.source, x.id}),
                   quote_of(id_of_message(chat_, x.id), {seq, x.uid}, content));
}

std::string chat_history::reply_to(const std::string& parent) const {
  if (parent.empty())
    return {};
  if (auto res = run_.stage.find(
        stage_key(stage_kind::quote, {chat_.channel.source, parent})))
    return *std::move(res);
  const auto id = id_of_message(chat_, parent);
  const auto stored = find(id);
  return stored ? quote_of(id, *stored, content_of(*stored)) : "";
}

std::vector<staged_reaction> chat_history::reactions_of(const staged_message& x,
                                                        bool& is_whole) {
  std::vector<staged_reaction> res;
  std::uint64_t listed = 0;
  if (run_.stage.has_mark(mark_key(x.id), stage_mark::has_reactions))
    each_staged<staged_reaction>(
      run_.stage, stage_key(stage_kind::reaction, {x.id}),
      [&](const staged_reaction& one) {
        ++listed;
        if (!res.empty() && res.back().uid == one.uid)
          res.back() = one;
        else if (!run_.is_erased(one.uid))
          res.push_back(one);
      });
  is_whole = listed >= x.reaction_count;
  run_.tally.leave_out("reactions that the export counts, but does not list",
                       is_whole ? 0 : x.reaction_count - listed);
  run_.reactions_read += res.size();
  return res;
}

bool chat_history::keeps_pin(const staged_message& x) {
  if (x.pinned_at == 0)
    return false;
  const auto res = newest_pins_.contains(x.offset);
  if (!res)
    run_.tally.leave_out("pins beyond the newest 20 of a chat");
  return res;
}

bool chat_history::add_pin(wire::json_object& row, const staged_message& x) {
  if (pinned.size() >= keyed::pin_row::per_channel_max) {
    run_.tally.leave_out("pins beyond the newest 20 of a chat");
    return false;
  }
  pinned.insert(id_of_message(chat_, x.id));
  // A frozen group takes only the pins of the back end.
  const auto names_user
    = !chat_.is_frozen_in_node && !run_.is_erased(x.pinned_by);
  row.text("pinned_by", names_user ? x.pinned_by : "")
    .number("pinned_at_ms", x.pinned_at);
  return true;
}

} // namespace jindou::moving
