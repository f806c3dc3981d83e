#include "storage/chat/users/scans/removal_step.hpp"

#include "messages/chat/history/revision.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>

namespace jindou::storage {

/// Half of the changed rows at which the applier starts a state checkpoint, so
/// that a step never makes it wait for the disk.
bool removal_step::is_full() const {
  return rows >= 128;
}

/// A deleted message writes a tombstone with three indexes, so it counts as
/// four rows.
std::chrono::microseconds removal_step::time_at(std::uint64_t rate) const {
  return std::chrono::microseconds{rows * 4 * 1'000'000 / rate};
}

void removal_step::add_deletion(const channel_key& channel,
                                const stored_message& x, bool keeps_streams,
                                bool has_expired) {
  auto* last = commands.empty()
                 ? nullptr
                 : std::get_if<command::messages_delete>(&commands.back());
  if (last == nullptr || last->channel != channel
      || last->is_of_expired() != has_expired
      || last->messages.size() == command::messages_delete::messages_max)
    last = &std::get<command::messages_delete>(
      commands.emplace_back(command::messages_delete{channel, {}}));
  if (has_expired)
    last->by = command::change_author{command::changer::expiry};
  last->messages.push_back(deletion_of(x));
  last->messages.back().from_uid.clear();
  if (keeps_streams)
    last->messages.back().streamed.clear();
  ++rows;
}

/// Conversations have their own command, which also works at level 2. That of
/// reactions also changes their count and their feed.
command::any plain_removal_of(const keyed::description& from,
                              const keyed::row_values& row) {
  if (from.id == keyed::reaction_row::declared.id) {
    auto copy = row;
    auto x = keyed::take_row<keyed::reaction_row>(copy);
    return command::reaction_drop{std::move(x.channel), x.seq,
                                  std::move(x.uid)};
  }
  if (from.id == keyed::table::conversation)
    return command::conversation_drop{std::get<std::string>(row[0]),
                                      keyed::channel_in(row, 2)};
  return command::table_drop{
    static_cast<std::uint8_t>(from.id),
    keyed::encode_values(std::span{row}.first(from.key_columns))};
}

command::any trim_request() {
  return command::control_drop{std::string{running_erasure_prefix}};
}

} // namespace jindou::storage
