#include "actors/pools/channel/delivery/revision_events.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/catalog/command.hpp"
#include "messages/catalog/command_traits.hpp"
#include "messages/chat/threads/quotes.hpp"
#include "messages/wire/json/json_text.hpp"
#include "messages/wire/update_events.hpp"

#include <string>
#include <utility>

namespace jindou::actors {

namespace {

/// A push takes no further EVENT at this size, which is about 600 of them.
constexpr std::size_t revision_push_bytes_enough = 64 << 10;

struct credited_event {
  pushed_event event;
  std::shared_ptr<const void> credit;
};

void add_deletions(const command::messages_delete& x, std::uint32_t bits,
                   std::vector<revised_message>& to) {
  const auto type = x.is_of_expired() ? wire::update_events::expired
                                      : wire::update_events::deleted;
  for (std::size_t i = 0; i < x.messages.size(); ++i)
    if (((bits >> i) & 1U) != 0)
      to.push_back({type, x.messages[i].message_id, x.messages[i].seq});
}

void add_removal(const command::any& x, const command::applied& done,
                 std::vector<revised_message>& to) {
  if (const auto* old = std::get_if<command::message_expire>(&x))
    to.push_back({wire::update_events::expired, old->message_id, old->seq});
  else if (std::holds_alternative<command::messages_hide>(x))
    to.push_back({wire::update_events::hidden, 0, done.seq});
}

void append_revision_line(const channel_key& shown, const revised_message& x,
                          bool with_payload, std::string& to) {
  // Its base64 must fit into a frame.
  constexpr std::size_t payload_bytes_max = 256 << 10;
  byte_vector json;
  wire::json_writer writer{json};
  writer.text("channel_id", shown.id);
  writer.number("channel_type", shown.type);
  if (x.type != wire::update_events::hidden)
    writer.text("message_id", std::to_string(x.id));
  writer.text("message_seq", std::to_string(x.seq));
  if (x.record.size() != 0)
    writer.text("version", std::to_string(x.version));
  if (with_payload && x.record.size() != 0)
    if (const auto body = command::decode_append(x.record.span());
        body && body->payload.size() <= payload_bytes_max)
      writer.base64("payload", body->payload);
  writer.close();
  to.append(to.empty() ? "" : "\n").append(as_text(json));
}

} // namespace

bool revises_messages(const channel_news& x) {
  if (x.entries.empty())
    return false;
  auto op = static_cast<command::op>(
    record::peek(x.entries.front().record.span()).op);
  return command::traits_of(op).notifies == command::notifies::revision;
}

std::vector<revised_message> revised_by(const channel_news& x) {
  namespace events = wire::update_events;
  std::vector<revised_message> res;
  for (std::size_t i = 0; i < x.entries.size(); ++i) {
    auto any = command::decode(x.entries[i].record.span());
    if (!any)
      continue;
    const auto& done = x.results[i];
    if (auto* edit = std::get_if<command::message_edit>(&*any))
      res.push_back({events::updated, done.message_id, done.seq, done.changed,
                     as_stored(shared_bytes{std::move(edit->message)}, done)});
    else if (auto* reply = std::get_if<command::quote_drop>(&*any))
      res.push_back({events::updated, done.message_id, done.seq, reply->version,
                     as_stored(shared_bytes{std::move(reply->message)}, done)});
    else if (const auto* gone = std::get_if<command::messages_delete>(&*any))
      add_deletions(*gone, done.changed, res);
    else if (!is_command_channel(x.channel.id)) // No screen shows a command.
      add_removal(*any, done, res);
  }
  return res;
}

std::vector<std::shared_ptr<push_content>>
revision_pushes(const channel_news& from,
                std::span<const revised_message> changes,
                std::string_view receiver, bool with_payloads) {
  auto shown = from.channel;
  if (auto peer = peer_channel_id(shown, receiver); !peer.empty())
    shown.id = std::move(peer);
  std::vector<std::shared_ptr<push_content>> res;
  pushed_event* last = nullptr;
  for (const auto& x : changes) {
    if (last == nullptr || last->type != x.type
        || last->json.size() >= revision_push_bytes_enough) {
      auto fresh = std::make_shared<credited_event>(
        credited_event{{{}, std::string{x.type}, 0, {}, true}, from.credit});
      last = &fresh->event;
      auto& push = *res.emplace_back(std::make_shared<push_content>());
      push.channel = from.channel;
      push.foreign = true; // no node counts who is offline
      push.event = {fresh, last};
    }
    append_revision_line(shown, x, with_payloads, last->json);
  }
  return res;
}

} // namespace jindou::actors
