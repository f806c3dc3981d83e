#include "messages/tables/channel_rows.hpp"

#include "messages/catalog/command.hpp"
#include "messages/log/entries/record.hpp"
#include "messages/tables/feature_rows.hpp"

namespace jindou::keyed {

namespace {

std::optional<channel_key> caching_channel(std::uint8_t id, byte_span columns) {
  const auto* of = find_feature_table(table{id});
  if (of == nullptr || !of->cached_by_channel)
    return std::nullopt;
  const auto values = decode_values(*of, columns);
  if (!values || values->size() < of->owner_columns())
    return std::nullopt;
  return channel_in(*values, 1);
}

} // namespace

std::optional<channel_key> channel_of_cached_rows(byte_span entry) {
  const auto head = record::peek(entry);
  using namespace command;
  if (head.kind != record::kind::command
      || !is_one_of<table_put, table_drop, bar_put, sanctions_keep>(
        op{head.op}))
    return std::nullopt;
  const auto decoded = command::decode(entry);
  if (!decoded)
    return std::nullopt;
  if (const auto* bar = std::get_if<command::bar_put>(&*decoded))
    return bar->channel;
  if (const auto* keep = std::get_if<command::sanctions_keep>(&*decoded))
    return keep->channel;
  if (const auto* put = std::get_if<command::table_put>(&*decoded))
    return caching_channel(put->table, put->row);
  const auto& drop = std::get<command::table_drop>(*decoded);
  return caching_channel(drop.table, drop.prefix);
}

} // namespace jindou::keyed
