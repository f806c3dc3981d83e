#pragma once

#include "messages/command_parts.hpp"
#include "storage/offline/offline_store.hpp"

#include <cstdint>
#include <functional>

namespace jindou::storage {

/// A message for the time of one call.
struct exported_message {
  const channel_key& channel;
  message_seq seq = 0;
  /// Units: ms since 1970.
  std::uint64_t time = 0;
  const command::append_message& body;
};

/// An error ends the export.
using export_fun = std::function<result<void>(const exported_message&)>;

/// Gives all messages that history would show, in the order of the file, which
/// within a channel is that of their seqs. Damage is told and passed over.
result<void> export_all(offline_store& store, const export_fun& to);

/// The same for one channel, without reading the others.
/// Errors: `fault::not_found`.
result<void> export_channel(offline_store& store, const channel_key& key,
                            const export_fun& to);

} // namespace jindou::storage
