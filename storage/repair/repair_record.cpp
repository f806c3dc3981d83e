#include "storage/repair/repair_record.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/limits.hpp"

#include <utility>

namespace jindou::storage {

bool is_entry(byte_span bytes, entry_name name) {
  auto head = record::read(bytes);
  return head && entry_name{head->group, head->index} == name;
}

peer::record encode_repair(const repair_record& x) {
  byte_vector body;
  append_le(body, x.name.group);
  append_le(body, x.name.index);
  append_text(body, as_text(x.entry));
  return {static_cast<std::uint8_t>(x.what),
          x.entry.empty() ? peer::lane::request : peer::lane::bulk,
          shared_bytes{std::move(body)}};
}

std::optional<repair_record> decode_repair(std::uint8_t kind, byte_span body) {
  using enum repair_record::kind;
  le_reader in{body};
  repair_record res{repair_record::kind{kind},
                    {in.number<group_id>(), in.number<record::log_index>()}};
  if (res.what == found && in.left() <= limits::command_bytes_max)
    res.entry = in.take(in.left());
  auto sound = res.what == wanted || res.what == missing
               || is_entry(res.entry, res.name);
  if (!sound || !in.done())
    return std::nullopt;
  return res;
}

} // namespace jindou::storage
