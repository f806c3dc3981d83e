#include "messages/peers/member_list.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/catalog/command.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace jindou {

namespace {

constexpr std::uint8_t member_list_format = 1;

void put_short_text(byte_vector& out, std::string_view text) {
  text = text.substr(0, UINT8_MAX);
  append_le(out, static_cast<std::uint8_t>(text.size()));
  append_text(out, text);
}

listed_member take_listed_member(le_reader& in) {
  listed_member x;
  x.address.node = in.number<node_id>();
  x.address.host = in.text(in.number<std::uint8_t>());
  x.address.port = in.number<std::uint16_t>();
  x.place = in.number<member_place>();
  x.state = static_cast<member_state>(in.number<std::uint8_t>());
  x.data_uuid = in.text(in.number<std::uint8_t>());
  x.boot_above = in.number<std::uint64_t>();
  x.address_chosen = in.number<std::uint8_t>() != 0;
  x.replacing = in.number<std::uint8_t>() != 0;
  // A proposal number has 10 bits for the node id and 18 for the boot number.
  if (x.node() == 0 || x.node() >> 10 != 0 || x.boot_above >> 18 != 0
      || x.place >= cluster_members_max || x.state > member_state::lost)
    in.refuse();
  return x;
}

} // namespace

std::string_view to_string(member_state x) {
  constexpr std::array names{"active", "awaited", "joining", "leaving", "lost"};
  return names.at(static_cast<std::size_t>(x));
}

const listed_member* member_list::find(node_id node) const {
  auto at = std::ranges::find(all, node, &listed_member::node);
  return at != all.end() ? &*at : nullptr;
}

listed_member* member_list::find(node_id node) {
  auto at = std::ranges::find(all, node, &listed_member::node);
  return at != all.end() ? &*at : nullptr;
}

bool supersedes(const member_list_ptr& x, const member_list_ptr& known) {
  if (!x || !known)
    return x != nullptr;
  if (x->origin != known->origin || x->version != known->version)
    return x->origin == known->origin && x->version > known->version;
  // Two operators can finalize an upgrade at the same time. Both lists then
  // have version 1, and all nodes must prefer the same one.
  return *x != *known && as_text(encode(*x)) > as_text(encode(*known));
}

byte_vector encode(const member_list& x) {
  byte_vector out;
  append_le(out, member_list_format);
  append_le(out, x.version);
  put_short_text(out, x.origin);
  append_le(out, static_cast<std::uint8_t>(x.all.size()));
  for (const auto& m : x.all) {
    append_le(out, m.address.node);
    put_short_text(out, m.address.host);
    append_le(out, m.address.port);
    append_le(out, m.place);
    append_le(out, static_cast<std::uint8_t>(m.state));
    put_short_text(out, m.data_uuid);
    append_le(out, m.boot_above);
    append_le(out, static_cast<std::uint8_t>(m.address_chosen));
    append_le(out, static_cast<std::uint8_t>(m.replacing));
  }
  return out;
}

member_list_ptr decode_member_list(byte_span bytes) {
  le_reader in{bytes};
  if (in.number<std::uint8_t>() != member_list_format)
    return nullptr;
  member_list res;
  res.version = in.number<std::uint64_t>();
  res.origin = in.text(in.number<std::uint8_t>());
  for (auto n = in.number<std::uint8_t>(); n > 0 && in.good(); --n) {
    auto x = take_listed_member(in);
    if (res.find(x.node()) != nullptr
        || (!res.all.empty() && x.place <= res.all.back().place))
      in.refuse();
    res.all.push_back(std::move(x));
  }
  if (!in.done() || res.version == 0 || res.all.empty())
    return nullptr;
  return std::make_shared<const member_list>(std::move(res));
}

byte_vector record_of(const member_list& x) {
  byte_vector res;
  auto fits
    = command::encode(command::control_put{std::string{member_list::name},
                                           std::string{as_text(encode(x))}},
                      res);
  JINDOU_ASSERT(fits == errc::none);
  return res;
}

member_list_ptr member_list_in(byte_span rec) {
  if (command::op{record::peek(rec).op} != command::control_put::declared.code)
    return nullptr;
  auto x = command::decode(rec);
  const auto* put = x ? std::get_if<command::control_put>(&*x) : nullptr;
  if (put == nullptr || put->name != member_list::name)
    return nullptr;
  return decode_member_list(as_bytes(put->value));
}

} // namespace jindou
