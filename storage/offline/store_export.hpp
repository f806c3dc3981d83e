#pragma once

#include "storage/offline/offline_store.hpp"

#include <functional>
#include <string_view>

namespace jindou::storage {

/// One exported message. The views are valid only during the call of the
/// `export_fun`.
struct exported_row {
  std::string_view channel_id;
  message_seq seq = 0;
  /// The log record. Its checksum is valid, and it holds a
  /// `command::append_message`.
  byte_span record;
  /// The number of edits. If it is not 0, `record` has the latest payload.
  std::uint32_t version = 0;
  /// The time of the last edit. Units: ms since 1970.
  std::uint64_t updated = 0;
};

/// Receives each exported message. Returning an error stops the export.
using export_fun = std::function<result<void>(const exported_row&)>;

/// Exports all messages that a history request could return. They come in file
/// order, which is sequence number order within each channel. Corrupt messages
/// are reported to `store.found` and skipped.
result<void> export_all(offline_store& store, const export_fun& to);

/// Exports the messages of one channel in sequence number order, without
/// reading other channels.
/// Errors: `fault::not_found` if the channel does not exist.
result<void> export_channel(offline_store& store, const channel_key& key,
                            const export_fun& to);

} // namespace jindou::storage
