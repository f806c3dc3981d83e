#pragma once

#include "storage/offline/offline_store.hpp"

#include <functional>
#include <string_view>

namespace jindou::storage {

/// A message for the time of one call.
struct exported_message {
  std::string_view channel_id;
  message_seq seq = 0;
  /// Whole, and a `command::append_message`.
  byte_span record;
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
