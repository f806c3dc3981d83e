#include "actors/pools/channel/intake/distribution.hpp"

#include "actors/basics/moderation/payload_reading.hpp"
#include "actors/pools/channel/channel_options.hpp"
#include "actors/pools/channel/delivery/push_items.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "messages/chat/history/message_details.hpp"
#include "messages/chat/history/sent_id.hpp"
#include "messages/dialects.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/wire/codec.hpp"

#include <algorithm>

namespace jindou::actors {

namespace {

command::append_message record_of(const submit_batch& batch,
                                  const submit_item& item,
                                  std::uint32_t chan_no,
                                  std::string_view sent_id) {
  command::append_message m;
  m.sent_id = sent_id;
  m.message_id = item.message_id;
  m.chan_no = chan_no;
  m.expire = item.expire;
  m.channel_type = batch.channel.type;
  m.setting = item.setting;
  m.flags = wire::to_bits(item.flags);
  if (batch.system_device)
    m.flags |= batch.once ? command::append_flags::once
                          : command::append_flags::no_duplicate_check;
  if (batch.keeps_unread || item.flags.keep_unread)
    m.flags |= command::append_flags::keeps_unread;
  if (batch.receivers || batch.event == event_type::store)
    m.flags |= command::append_flags::no_fan_out;
  m.from_uid = batch.from_uid;
  m.client_msg_no = item.client_msg_no;
  if (chan_no == 0)
    m.channel_id = batch.channel.id;
  m.topic = item.topic;
  m.stream_no = item.stream_no;
  m.payload = item.payload;
  if (item.replaced) {
    m.flags |= command::append_flags::replaced;
    m.sent_checksum = item.sent_checksum;
  }
  return m;
}

payload_mentions mentions_of(const submit_item& x) {
  return x.reading ? x.reading->mentions : mentions_in(x.payload);
}

/// Like `command::encode`, and adds the mentions of a message that can be
/// unread.
errc encode_with_mentions(const channel_services& services,
                          const channel_key& channel, command::append_message x,
                          const submit_item& item, byte_vector& out) {
  using namespace command::append_flags;
  const auto found = (x.flags & (no_persist | sync_once | no_fan_out)) == 0
                       ? mentions_of(item)
                       : payload_mentions{};
  if (!found.list.empty() && !is_command_channel(channel.id)) {
    x.flags |= mentions;
    x.mentions = found.list;
    services.stats->add(counter::mentions_shortened,
                        found.is_shortened ? 1 : 0);
  }
  return command::encode(x, out);
}

/// Adds the parent that a message in the history claims to answer.
void add_reply_link(const channel_services& services,
                    const channel_key& channel, const submit_item& item,
                    command::append_message& to) {
  if (item.flags.no_persist || item.flags.sync_once)
    return;
  const auto claim = item.reading ? item.reading->reply : reply_in(to.payload);
  if (claim.link.parent_seq == 0 || is_command_channel(channel.id))
    return;
  to.flags |= command::append_flags::has_reply;
  to.reply = claim.link;
  if (claim.keeps_unread)
    to.flags |= command::append_flags::keeps_unread;
  if (claim.link.choice == 0)
    return;
  if (!to.is_from_back_end())
    to.expire = 0; // A lifetime would let a user recall the press.
  auto details = details_of_press(to, claim, is_since_join(*services.config));
  details.flags |= to.details.flags;
  to.put_details(details);
}

void add_line_flags(command::append_message& to) {
  auto details = to.details;
  details.flags |= line_flags_of(to);
  if (details != to.details)
    to.put_details(details);
}

/// Adds what the replicas must know of a message's payload, and encodes it.
errc encode_message(const channel_services& services,
                    const channel_key& channel, command::append_message x,
                    const submit_item& item, byte_vector& out) {
  const auto keys = item.flags.no_persist ? result<std::string>{std::string{}}
                                          : managed_key_list_of(x.payload);
  if (!keys)
    return errc::payload_too_large; // Clients repeat a message after too_large.
  if (!keys->empty()) {
    x.flags |= command::append_flags::file_keys;
    x.file_keys = *keys;
  }
  add_reply_link(services, channel, item, x);
  if (!item.flags.no_persist)
    add_line_flags(x);
  // Only the client API shows mentions, so a SEND is not searched without it.
  return services.config->client_api.addr.empty()
           ? command::encode(x, out)
           : encode_with_mentions(services, channel, x, item, out);
}

/// True if a new message gets `detail_flags::expires`.
bool ends_lifetimes(const channel_services& services) {
  return !has_rule(*services.config, dialect_rule::expired_message_stays);
}

/// Lets the entry of a new streamed message say by which rule it ends.
void add_end_rule(const channel_services& services,
                  command::append_message& to) {
  if ((to.setting & wire::setting::stream) == 0
      || has_rule(*services.config, dialect_rule::streams_end_separately)
      || !services.slots->is_upgraded())
    return;
  auto details = to.details;
  details.flags |= command::detail_flags::one_end;
  to.put_details(details);
}

/// The id as it was sent; empty if the stored one tells it.
std::string_view unusual_id_of(const submit_batch& batch) {
  command::append_message m;
  m.from_uid = batch.from_uid;
  if (sent_id_of(batch.channel, m) == batch.channel_id)
    return {};
  return batch.channel_id;
}

/// Cuts record `i` out of `block`.
shared_bytes cut(const mutable_block& block,
                 const std::vector<std::uint32_t>& ends, std::size_t i) {
  auto begin = i == 0 ? 0 : ends[i - 1];
  return {block, block->data() + begin, ends[i] - begin};
}

void push_record(push_content& out, shared_bytes record,
                 const command::applied& as, connection_id origin) {
  if (auto body = command::decode_append(record.span()))
    add_item(out, {std::move(record), *body, as.seq, as.time}, origin, as);
}

} // namespace

distribution::distribution(channel_state& owner, const channel_key& key,
                           channel_delivery_ptr x)
    : self(&owner), from(std::move(x)), channel(key) {
  auto& b = batch();
  size = b.items.size();
  channel_id = b.channel_id;
  from_uid = b.from_uid;
  origin = b.from ? b.from->id() : 0;
  pushed = b.event != event_type::store;
  receivers = b.receivers;
}

distribution::rare_parts& distribution::make_rare() {
  if (!rare)
    rare = std::make_unique<rare_parts>();
  return *rare;
}

bool distribution::has_stored_items() {
  return std::ranges::any_of(batch().items,
                             [](auto& item) { return !item.flags.no_persist; });
}

bool distribution::has_relayed_items() {
  return pushed
         && (receivers || std::ranges::any_of(batch().items, [](auto& item) {
               return item.flags.no_persist;
             }));
}

void distribution::build(const channel_services& services,
                         std::uint32_t chan_no, std::uint64_t list_version,
                         const mutable_block& shared) {
  auto& b = batch();
  block = shared;
  begin = static_cast<std::uint32_t>(block->size());
  ends.clear(); // may run once more after a fault
  if (rare) {
    rare->live->clear();
    rare->live_ends.clear();
  }
  is_stored.clear();
  is_stored.reserve(size);
  auto sent_id = unusual_id_of(b);
  for (auto& item : b.items) {
    auto stored = !item.flags.no_persist;
    item.message_id = stored ? 0 : services.next_id();
    auto record = record_of(b, item, chan_no, sent_id);
    if (stored && list_version != 0) {
      record.flags |= command::append_flags::list_version;
      record.list_version = list_version;
    }
    if (stored && item.expire != 0 && !is_final && ends_lifetimes(services))
      record.put_details({command::detail_flags::expires});
    if (stored)
      add_end_rule(services, record);
    if (item.verdict == errc::none && !item.is_dropped)
      item.verdict = encode_message(services, b.channel, record, item,
                                    stored ? *block : *make_rare().live);
    if (item.verdict != errc::none)
      stored = false; // an empty record keeps the order and is not pushed
    is_stored.push_back(stored);
    if (stored) {
      ends.push_back(static_cast<std::uint32_t>(block->size()));
    } else {
      auto& to = make_rare();
      to.live_ends.push_back(static_cast<std::uint32_t>(to.live->size()));
    }
  }
}

byte_vector distribution::frames_of_items() {
  byte_vector res;
  for (auto& item : batch().items) {
    wire::send_frame f;
    f.flags = item.flags;
    f.setting = item.setting;
    f.client_seq = item.client_seq;
    f.client_msg_no = item.client_msg_no;
    f.channel_id = channel_id;
    f.channel_type = channel.type;
    f.expire = item.expire;
    f.topic = item.topic;
    f.payload = item.payload;
    (void)wire::encode(f, wire::latest_version, res);
  }
  return res;
}

void distribution::answer(const channel_services& services) {
  if (from->answered())
    return;
  for (std::size_t i = 0; i < size; ++i) {
    auto& id = batch().items[i].message_id;
    if (id == 0)
      id = services.next_id();
    if (request != 0 && !done && is_stored[i])
      make_rare().told_ids.push_back(id);
  }
  auto faults = std::ranges::count_if(
    batch().items, [](auto& item) { return is_fault(item.verdict); });
  const auto now = steady_ns();
  (pushed ? services.distributed : services.stored)
    .ended_at(now, from->arrived_ns(), now, size,
              static_cast<std::uint64_t>(faults));
  from->answer(errc::none);
}

void distribution::refuse(errc why, const channel_services& services) {
  if (from->answered())
    return;
  for (auto& item : batch().items)
    item.verdict = why;
  answer(services);
}

void distribution::settle(const applied_ptr& x,
                          const channel_services& services) {
  done = true;
  applied = x;
  if (x->error == errc::none)
    results = std::span{x->results}.subspan(first, ends.size());
  const auto told = rare ? rare->told_ids.size() : 0;
  for (std::size_t i = 0; i < std::min(told, results.size()); ++i)
    if (results[i].error == errc::none && !results[i].duplicate)
      services.traces->stored_late(rare->told_ids[i], results[i].message_id);
  if (from->answered())
    return;
  batch().committed_us = x->committed_us;
  std::size_t i = 0;
  auto& items = batch().items;
  for (std::size_t n = 0; n < items.size(); ++n) {
    if (!is_stored[n])
      continue;
    if (results.empty()) {
      items[n].verdict = x->error;
      continue;
    }
    auto& res = results[i++];
    items[n].verdict = res.error;
    items[n].seq = res.seq;
    items[n].message_id = res.message_id;
    items[n].press = res.press;
  }
}

std::shared_ptr<push_content> distribution::content(std::int64_t now_ms) const {
  auto res = std::make_shared<push_content>();
  res->channel = channel;
  res->channel_id = channel_id;
  res->items.reserve(size);
  std::size_t stored = 0;
  std::size_t passing = 0;
  auto pushed_already = came_as_news && !receivers;
  for (bool in_log : is_stored) {
    if (!in_log) {
      push_record(*res, cut(rare->live, rare->live_ends, passing++),
                  {.time = static_cast<std::uint64_t>(now_ms)}, origin);
      continue;
    }
    auto i = stored++;
    if (pushed_already || results.empty() || results[i].error != errc::none
        || results[i].duplicate)
      continue;
    push_record(*res, applied->entries.get()[first + i].record, results[i],
                origin);
  }
  return res->items.empty() ? nullptr : res;
}

} // namespace jindou::actors
