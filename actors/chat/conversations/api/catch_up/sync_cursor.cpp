#include "actors/chat/conversations/api/catch_up/sync_cursor.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/log/entries/record.hpp"
#include "messages/wire/base64.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <utility>

// The text is the base64 of: a crc32c (u32) of the rest, the format (u8), user,
// store and epoch (u64 each), two lists of positions, and the type (u8) and id
// of `passed`. A list has its length (u16), the bytes per position (u8), and
// the positions. Format 2 has a list of terms and the three numbers of `issuer`
// (u64 each) before `passed`. Devices store cursors, so keep reading both.

namespace jindou::actors::http {

namespace {

constexpr std::uint8_t cursor_without_terms = 1;
constexpr std::uint8_t cursor_with_terms = 2;

void append_positions(byte_vector& out, const group_positions& all,
                      std::uint8_t width_min) {
  const auto highest = all.empty() ? 0 : std::ranges::max(all);
  const auto width = std::max(
    static_cast<std::uint8_t>((std::bit_width(highest) + 7) / 8), width_min);
  append_le(out, static_cast<std::uint16_t>(all.size()));
  append_le(out, width);
  for (const auto x : all)
    for (unsigned i = 0; i < width; ++i)
      append_le(out, static_cast<std::uint8_t>(x >> (8 * i)));
}

group_positions read_positions(le_reader& in) {
  const auto size = in.number<std::uint16_t>();
  const auto width = in.number<std::uint8_t>();
  if (size > limits::slots || width > sizeof(std::uint64_t)) {
    in.refuse();
    return {};
  }
  group_positions res(size);
  for (auto& x : res)
    for (unsigned i = 0; i < width; ++i)
      x |= std::uint64_t{in.number<std::uint8_t>()} << (8 * i);
  return res;
}

bool fits_store(const group_positions& x, const group_positions& reached) {
  return x.empty()
         || std::ranges::equal(x, reached, [](auto position, auto most) {
              return most == 0 || position <= most;
            });
}

} // namespace

std::string_view name_of(reset_reason x) {
  constexpr std::array<std::string_view, 4> names{"", "content_epoch",
                                                  "other_store", "too_old"};
  return names[static_cast<std::size_t>(x)];
}

std::optional<sync_cursor> sync_cursor::parse(std::string_view text) {
  byte_vector bytes(wire::base64_bytes_max(text.size()));
  bytes.resize(wire::base64_decode(text, bytes.data()).value_or(0));
  auto res = decode(bytes, 0);
  return res && res->text() == text ? res : std::nullopt;
}

std::string sync_cursor::text() const {
  return wire::base64_encode(encode(0));
}

std::optional<sync_cursor> sync_cursor::decode(byte_span bytes,
                                               std::uint8_t width_min) {
  le_reader in{bytes};
  in.take(sizeof(std::uint32_t));
  const auto format = in.number<std::uint8_t>();
  sync_cursor res;
  for (auto* field : {&res.user, &res.store, &res.epoch})
    *field = in.number<std::uint64_t>();
  res.known = read_positions(in);
  res.next = read_positions(in);
  if (format == cursor_with_terms) {
    res.terms = read_positions(in);
    res.issuer.node = static_cast<node_id>(in.number<std::uint64_t>());
    res.issuer.number = in.number<std::uint64_t>();
    res.issuer.process = in.number<std::uint64_t>();
  }
  res.passed.type = in.number<std::uint8_t>();
  res.passed.id = in.text(in.left());
  // The comparison also checks the format and the checksum.
  if (!in.done() || !std::ranges::equal(res.encode(width_min), bytes))
    return std::nullopt;
  return res;
}

byte_vector sync_cursor::encode(std::uint8_t width_min) const {
  byte_vector bytes(sizeof(std::uint32_t));
  append_le(bytes, terms.empty() ? cursor_without_terms : cursor_with_terms);
  for (const auto field : {user, store, epoch})
    append_le(bytes, field);
  append_positions(bytes, known, width_min);
  append_positions(bytes, next, width_min);
  if (!terms.empty()) {
    append_positions(bytes, terms, width_min);
    for (const auto field :
         {std::uint64_t{issuer.node}, issuer.number, issuer.process})
      append_le(bytes, field);
  }
  append_le(bytes, passed.type);
  jindou::append_text(bytes, passed.id);
  store_le(bytes.data(),
           record::crc32c(byte_span{bytes}.subspan(sizeof(std::uint32_t))));
  return bytes;
}

reset_reason sync_cursor::check(const sync_cursor& now,
                                const group_positions& reached) const {
  if (epoch != now.epoch)
    return reset_reason::content_epoch;
  if (store != now.store || !fits_store(known, reached)
      || !fits_store(next, reached))
    return reset_reason::other_store;
  return reset_reason::none;
}

bool sync_cursor::has_other_terms(const group_terms& here) const {
  for (std::size_t i = 0; i < std::min(terms.size(), here.size()); ++i)
    if (terms[i] != 0 && here[i] != 0 && terms[i] != here[i])
      return true;
  return false;
}

void sync_cursor::note_terms(group_terms here) {
  for (std::size_t i = 0; i < std::min(terms.size(), here.size()); ++i)
    if (here[i] == 0)
      here[i] = terms[i];
  terms = std::move(here);
}

/// This node can lag in a group whose barrier it has not waited for.
void sync_cursor::begin_round(const group_positions& here) {
  if (!next.empty())
    return;
  passed = {};
  next = here;
  for (std::size_t i = 0; i < std::min(known.size(), next.size()); ++i)
    next[i] = std::max(next[i], known[i]);
}

void sync_cursor::end_round() {
  known = std::exchange(next, {});
  passed = {};
}

} // namespace jindou::actors::http
