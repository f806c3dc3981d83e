#include "actors/basics/recording/traces.hpp"

#include "actors/basics/steady_ms.hpp"
#include "messages/basics/hash.hpp"

#include <algorithm>
#include <cstring>

namespace jindou::actors {

namespace {

using trace_word = std::uint64_t;

/// The maximum number of connections or messages in one record.
constexpr std::size_t names_max = 600;

constexpr trace_word http_bit = trace_word{1} << 63;

/// The mask for the lower 7 bytes of a connection id. All connection ids of a
/// node have the same highest byte, so a `pushed` record stores that byte only
/// once, in its first word. In each connection id, the record uses the highest
/// byte for the result of the push.
constexpr trace_word below_first_byte = (trace_word{1} << 56) - 1;

std::string_view clipped(std::string_view name) {
  return name.substr(0, traced_name_bytes);
}

/// Returns the number of words needed to store `bytes` bytes.
constexpr std::size_t words_for(std::size_t bytes) {
  return (bytes + sizeof(trace_word) - 1) / sizeof(trace_word);
}

/// Copies `texts` into `n` words without separators. The caller stores their
/// lengths separately.
template <class... Texts>
void write_texts(trace_word* to, std::size_t n, Texts... texts) {
  if (n == 0)
    return;
  to[n - 1] = 0;
  auto* at = reinterpret_cast<char*>(to);
  auto write = [&at](std::string_view x) {
    std::copy(x.begin(), x.end(), at);
    at += x.size();
  };
  (write(texts), ...);
}

/// Limits a duration to 32 bits, so that it fits into half a word. The maximum
/// is about 71 minutes.
trace_word short_time(std::int64_t us) {
  return static_cast<trace_word>(std::clamp<std::int64_t>(us, 0, 0xffff'ffff));
}

trip_id trip_of(const submit_batch& x, const submit_item& item) {
  return actors::trip_of(x.from ? x.from->id() : 0, item.trace_no);
}

/// Splits `all` into parts that each fit into one record, and calls `f` for
/// each part.
template <class T, class F>
void in_pieces(std::span<T> all, F f) {
  while (!all.empty()) {
    f(all.first(std::min(all.size(), names_max)));
    all = all.subspan(std::min(all.size(), names_max));
  }
}

void write_ids(trace_word* to, const push_content& x, std::size_t n) {
  for (std::size_t i = 0; i < n; ++i)
    to[i] = x.items[i].stored.body.message_id;
}

std::size_t ids_of(const push_content& x) {
  return std::min(x.items.size(), names_max);
}

} // namespace

trip_id trip_of(connection_id from, std::uint32_t trace_no) {
  return from == 0 ? http_bit | trace_no : (from << 32 | trace_no) & ~http_bit;
}

std::uint32_t trace_no_of(const wire::send_frame& x) {
  const auto chat = hash_of_channel(x.channel_type, x.channel_id);
  return static_cast<std::uint32_t>(chat) + x.client_seq;
}

traces_ptr no_traces() {
  static const auto none = std::make_shared<traces>(0);
  return none;
}

// -- incoming messages --------------------------------------------------------

void traces::read(connection_id from, const user_batch& x,
                  std::int64_t since_us) {
  if (!memory_.is_on())
    return;
  auto now = steady_us();
  auto uid = clipped(x.uid);
  for (auto& event : x.events) {
    auto* f = std::get_if<wire::send_frame>(&event);
    if (f == nullptr)
      continue;
    auto id = clipped(f->channel_id);
    auto number = clipped(f->client_msg_no);
    auto n = words_for(uid.size() + id.size() + number.size());
    memory_.put(trace_event::read, now, 2 + n, [&](trace_word* to) {
      to[0] = trip_of(from, trace_no_of(*f));
      to[1] = short_time(now - since_us) << 32
              | trace_word{f->channel_type} << 24 | uid.size() << 16
              | id.size() << 8 | number.size();
      write_texts(to + 2, n, uid, id, number);
    });
  }
}

void traces::read_over_http(submit_batch& x) {
  if (!memory_.is_on())
    return;
  auto now = steady_us();
  auto uid = clipped(x.from_uid);
  auto id = clipped(x.channel.id);
  for (auto& item : x.items) {
    item.trace_no = last_http_no_.fetch_add(1, std::memory_order_relaxed);
    auto number = clipped(item.client_msg_no);
    auto n = words_for(uid.size() + id.size() + number.size());
    memory_.put(trace_event::read, now, 2 + n, [&](trace_word* to) {
      to[0] = trip_of(x, item);
      to[1] = trace_word{x.channel.type} << 24 | uid.size() << 16
              | id.size() << 8 | number.size();
      write_texts(to + 2, n, uid, id, number);
    });
  }
  submitted(x, now);
}

void traces::took_marks(connection_id from, const wire::send_frame& x) {
  note(trace_event::marks, trip_of(from, trace_no_of(x)));
}

void traces::submitted(const submit_batch& x, std::int64_t taken_us) {
  if (!memory_.is_on())
    return;
  auto now = steady_us();
  in_pieces(std::span{x.items}, [&](auto part) {
    memory_.put(trace_event::submitted, now, 1 + part.size(),
                [&](trace_word* to) {
                  *to = short_time(now - taken_us);
                  for (auto& item : part)
                    *++to = trip_of(x, item);
                });
  });
}

void traces::proposed(const submit_batch& x) {
  if (!memory_.is_on())
    return;
  in_pieces(std::span{x.items}, [&](auto part) {
    memory_.put(trace_event::proposed, steady_us(), part.size(),
                [&](trace_word* to) {
                  for (auto& item : part)
                    *to++ = trip_of(x, item);
                });
  });
}

void traces::answered(connection_id from, std::span<const submit_item> items,
                      std::int64_t committed_us) {
  if (!memory_.is_on())
    return;
  auto now = steady_us();
  in_pieces(items, [&](auto part) {
    memory_.put(
      trace_event::answered, now, 1 + 3 * part.size(), [&](trace_word* to) {
        *to = committed_us == 0 ? 0 : 1 + short_time(now - committed_us);
        for (auto& x : part) {
          *++to = trip_of(from, x.trace_no);
          *++to = x.message_id;
          *++to = x.seq << 16 | trace_word{x.flags.no_persist} << 8
                  | trace_word{x.flags.sync_once} << 9
                  | static_cast<trace_word>(x.cause) << 10
                  | static_cast<trace_word>(x.verdict);
        }
      });
  });
}

void traces::answered_over_http(const submit_batch& x, errc outcome) {
  if (outcome == errc::none)
    return answered(0, x.items, x.committed_us);
  auto items = x.items;
  for (auto& item : items)
    item.verdict = outcome;
  answered(0, items);
}

void traces::refused(connection_id from, const wire::send_frame& x,
                     message_id id, errc why) {
  submit_item item;
  item.trace_no = trace_no_of(x);
  item.message_id = id;
  item.verdict = why;
  answered(from, {&item, 1});
}

void traces::stored_late(message_id reported, message_id stored) {
  if (memory_.is_on())
    memory_.put(trace_event::late, steady_us(), 2, [&](trace_word* to) {
      to[0] = reported;
      to[1] = stored;
    });
}

// -- pushes to receivers ------------------------------------------------------

traces::push traces::push_that(session::pushed how) {
  switch (how) {
  case session::pushed::full:
    return push::too_slow;
  case session::pushed::closed:
    return push::gone;
  default:
    return push::done;
  }
}

void traces::pushed(const push_content& x, std::span<const push_to> to,
                    std::int64_t since_us) {
  if (!memory_.is_on() || x.items.empty())
    return;
  auto now = steady_us();
  auto n = ids_of(x);
  auto first_byte = to.empty() ? 0 : to.front().to >> 56;
  auto write = [&](std::span<const push_to> part) {
    memory_.put(
      trace_event::pushed, now, 1 + n + part.size(), [&](trace_word* at) {
        *at++ = short_time(now - since_us) << 32 | first_byte << 16 | n;
        write_ids(at, x, n);
        at += n;
        for (auto& one : part)
          *at++ = (one.to & below_first_byte)
                  | static_cast<trace_word>(one.how) << 56;
      });
  };
  if (to.empty())
    write(to);
  in_pieces(to, write);
}

void traces::push_full(const push_content& x) {
  if (!memory_.is_on())
    return;
  auto n = ids_of(x);
  memory_.put(trace_event::push_full, steady_us(), n,
              [&](trace_word* to) { write_ids(to, x, n); });
}

void traces::acked(connection_id by, std::span<const message_id> ids) {
  if (!memory_.is_on())
    return;
  in_pieces(ids, [&](auto part) {
    memory_.put(trace_event::acked, steady_us(), 1 + part.size(),
                [&](trace_word* to) {
                  *to = by;
                  std::copy(part.begin(), part.end(), to + 1);
                });
  });
}

void traces::resent(connection_id to, message_id id, unsigned attempts) {
  if (!memory_.is_on())
    return;
  memory_.put(trace_event::resent, steady_us(), 3, [&](trace_word* at) {
    at[0] = to;
    at[1] = id;
    at[2] = attempts;
  });
}

// -- connections and subscriber lists -----------------------------------------

void traces::note(trace_event what, connection_id who) {
  if (memory_.is_on())
    memory_.put(what, steady_us(), 1, [&](trace_word* to) { *to = who; });
}

void traces::note(trace_event what, connection_id who, std::string_view uid) {
  if (!memory_.is_on())
    return;
  const auto hash = hash_of_user(uid);
  uid = clipped(uid);
  auto n = words_for(uid.size());
  memory_.put(what, steady_us(), 3 + n, [&](trace_word* to) {
    to[0] = who;
    to[1] = uid.size();
    to[2] = hash;
    write_texts(to + 3, n, uid);
  });
}

void traces::listed(const subscriber_change& x) {
  if (!memory_.is_on())
    return;
  if (x.too_many)
    note_list(trace_event::reset, x, {});
  in_pieces(std::span{x.joining},
            [&](auto part) { note_list(trace_event::joined, x, part); });
  in_pieces(std::span{x.leaving},
            [&](auto part) { note_list(trace_event::left, x, part); });
}

void traces::note_list(trace_event what, const subscriber_change& x,
                       std::span<const std::string> uids) {
  memory_.put(what, steady_us(), 4 + uids.size(), [&](trace_word* to) {
    *to++ = hash_of_channel(x.channel.type, x.channel.id);
    *to++ = x.last_seq;
    *to++ = x.index;
    *to++ = x.time;
    for (const auto& uid : uids)
      *to++ = hash_of_user(uid);
  });
}

void traces::note_gap() {
  note(trace_event::gap, 0);
}

// -- decoding records ---------------------------------------------------------

namespace {

/// Removes the first `n` bytes from `from` and returns them.
std::string_view take_prefix(std::string_view& from, std::size_t n) {
  auto res = from.substr(0, n);
  from.remove_prefix(res.size());
  return res;
}

std::string_view texts_in(std::span<const trace_word> words) {
  return {reinterpret_cast<const char*>(words.data()), words.size_bytes()};
}

} // namespace

read_trace::read_trace(const trace& x)
    : trip(x.words[0]),
      waited_us(static_cast<std::uint32_t>(x.words[1] >> 32)),
      channel_type(static_cast<std::uint8_t>(x.words[1] >> 24)),
      over_http((trip & http_bit) != 0) {
  auto texts = texts_in(x.words.subspan(2));
  from_uid = take_prefix(texts, x.words[1] >> 16 & 0xff);
  channel_id = take_prefix(texts, x.words[1] >> 8 & 0xff);
  client_msg_no = take_prefix(texts, x.words[1] & 0xff);
}

answers_trace::answers_trace(const trace& x) {
  if (x.words[0] != 0)
    committed_us = x.at_us - static_cast<std::int64_t>(x.words[0] - 1);
  items.reserve(x.words.size() / 3);
  for (std::size_t i = 1; i + 2 < x.words.size(); i += 3) {
    auto rest = x.words[i + 2];
    items.push_back({x.words[i], x.words[i + 1], rest >> 16,
                     static_cast<errc>(rest & 0xff), (rest >> 8 & 1) != 0,
                     (rest >> 8 & 2) != 0,
                     static_cast<rejection_cause>(rest >> 10 & 0x3f)});
  }
}

push_trace::push_trace(const trace& x)
    : since_us(x.at_us - static_cast<std::int64_t>(x.words[0] >> 32)),
      ids(x.words.subspan(1, x.words[0] & 0xffff)) {
  to.reserve(x.words.size() - 1 - ids.size());
  auto first_byte = x.words[0] >> 16 << 56;
  for (auto one : x.words.subspan(1 + ids.size()))
    to.push_back({first_byte | (one & below_first_byte),
                  static_cast<traces::push>(one >> 56)});
}

session_trace::session_trace(const trace& x)
    : who(x.words[0]),
      uid(texts_in(x.words.subspan(3)).substr(0, x.words[1])),
      user_hash(x.words[2]) {
  // nop
}

list_trace::list_trace(const trace& x)
    : channel_hash(x.words[0]),
      last_seq(x.words[1]),
      index(x.words[2]),
      time(x.words[3]),
      user_hashes(x.words.subspan(4)) {
  // nop
}

} // namespace jindou::actors
